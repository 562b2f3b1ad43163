// Page of the books: book date, trial balance, open holds and suspense accounts.
import { cutDay, release } from './actions.js';
import { accepted, read, useOnce } from './api.js';
import { h } from './dom.js';
import { bookDate } from './node.js';
import {
  accountLink, badge, codeName, empty, filter, heading, keyName, marked, needsAudit, note, pager, panel, paymentLink,
  refreshButton, route, table, tiles, when,
} from './parts.js';
import { amount, balance, count, currency, duration, money, t } from './text.js';
import { isBalanced } from './verdicts.js';

const SUMS = ['debits_posted', 'credits_posted', 'debits_pending', 'credits_pending'];
/** The suspense account of docs/integrate/chart-of-accounts.md, and two more that existing books can have. */
const SUSPENSE_CODES = '2901, 2902, 2903';
const HOLD_ROWS = 10;
const SUSPENSE_ROWS = 50;

const ageS = (node, ns) => node.nowS - ns / 1e9;
const codesIn = text => [...new Set(text.match(/\d+/g)?.map(Number))];
const useTrial = date => useOnce(`trial ${date}`, () => read('/v1/trial-balance', { book_date: date }).then(accepted));

export function books(node, { date, codes = SUSPENSE_CODES }) {
  const used = name => count(node.metrics.get('suanpan_table_used', name));
  return [
    heading(t('Books'), refreshButton(), cutDay(node)),
    tiles([[t('Book date'), bookDate(node) ?? t('not set')],
      ...node.key.counts_hidden ? [] : [[t('Accounts'), used('accounts')], [t('Open holds'), used('holds')]]]),
    !node.mayAudit ? panel(t('Trial balance'), null, needsAudit()) : [
      panel(t('Trial balance'), filter(t('At the end of'), { type: 'date', name: 'date', value: date }),
        when(useTrial(date), trial)),
      holds(node),
      panel(t('Suspense accounts that are not zero'),
        filter(t('Codes'), { name: 'codes', value: codes, pattern: '[0-9, ]+' }),
        when(useOnce(`suspense ${codes}`, () => loadSuspense(codes)), pages => suspense(node, codes, pages)))],
  ];
}

function trial({ rows }) {
  if (!rows.length) return empty(t('There are no accounts yet.'));
  const withTotals = [...new Set(rows.map(row => row.ledger))].flatMap(ledger => {
    const own = rows.filter(row => row.ledger === ledger);
    const totals = SUMS.map(name => [name, own.reduce((total, row) => total + BigInt(row[name]), 0n)]);
    return [...own, { ledger, ...Object.fromEntries(totals) }];
  });
  const verdict = row => isBalanced(row) ? badge('ok', t('balanced')) : badge('bad', t('different'));
  return table(t('Trial balance'), withTotals, [
    [t('Ledger and code'), row => [h('bdi', currency(row.ledger)), ' · ',
      row.code ? codeName('account_codes', row.code) : h('span.total', t('Total'))]],
    [t('Balance'), row => row.code ? balance(row, row.ledger) : verdict(row), 'number'],
    ...[t('Debits'), t('Credits'), t('Held debits'), t('Held credits')]
      .map((title, i) => [title, row => amount(row[SUMS[i]], row.ledger), 'number'])]);
}

/** Open holds of an account, or of all. */
export function holds(node, accountId) {
  const next = route().holds;
  const load = () => read('/v1/holds', { account_id: accountId, limit: HOLD_ROWS, next });
  const view = page => [
    !page.holds.length ? empty(t('No open holds.')) : table(t('Open holds'), page.holds, [
      [t('Age'), hold => duration(ageS(node, hold.timestamp))],
      [t('Expires in'), hold => hold.timeout_s ? duration(hold.timeout_s - ageS(node, hold.timestamp)) : t('no limit')],
      page.holds.some(hold => hold.key) && [t('Key'), keyName],
      [t('Order, payout or id'), paymentLink],
      [t('Amount'), hold => money(hold.remaining, hold.ledger), 'number'],
      [t('From'), hold => accountLink(hold.debit_account_id), 'number'],
      [t('To'), hold => accountLink(hold.credit_account_id)],
      node.mayOperate && [t('Action'), hold => release(node, hold), 'number']]),
    pager('holds', page.next)];
  return panel(t('Open holds, oldest first'), null,
    node.mayAudit ? when(useOnce(`holds ${accountId} ${next}`, load), view) : needsAudit());
}

/** One code after the other, because the node makes only two lists at once. */
async function loadSuspense(codes) {
  const pages = [];
  for (const code of codesIn(codes)) {
    pages.push(await read('/v1/accounts', { code, limit: SUSPENSE_ROWS }));
  }
  return pages;
}

/** The trial balance has a row for each code that an account has. */
const noSuspense = codes => when(useTrial(), ({ rows }) => rows.some(row => codesIn(codes).includes(row.code))
  ? empty(t('No account with these codes has a balance.')) : empty(marked('warn', t('No account has one of these codes.'))));

function suspense(node, codes, pages) {
  const accounts = pages.flatMap(page => page.accounts).sort((a, b) => (a.moved_at ?? 0) - (b.moved_at ?? 0));
  return !accounts.length ? noSuspense(codes) : [
    table(t('Accounts'), accounts, [
      [t('Unchanged for'), account => account.moved_at ? duration(ageS(node, account.moved_at)) : t('Unknown')],
      [t('Account'), account => accountLink(account.id)],
      [t('Code'), account => [codeName('account_codes', account.code), h('small', ' ', currency(account.ledger))]],
      [t('Balance'), account => balance(account, account.ledger), 'number'],
      [t('Held debits'), account => amount(account.debits_pending, account.ledger), 'number'],
      [t('Held credits'), account => amount(account.credits_pending, account.ledger), 'number']]),
    pages.some(page => page.next) && note(t('The oldest {0} of each code; suanpan accounts lists all.', SUSPENSE_ROWS)),
  ];
}
