// Page of an account: balances, limits, open holds and the statement.
import { freeze, setDailyLimits, setLimit, setName, unfreeze } from './actions.js';
import { read, use } from './api.js';
import { holds } from './books.js';
import { h } from './dom.js';
import { namesOf } from './names.js';
import { LIVE_MS } from './node.js';
import { accountName, badge, codeName, empty, facts, heading, href, keyName, panel, refreshButton, tiles, when } from './parts.js';
import { statement } from './statement.js';
import { term } from './terms.js';
import { amount, balance, count, currency, money, t, time } from './text.js';

const BLOCKS = ['closed', 'debit_frozen', 'credit_frozen'];

export const isAccountId = text => /^[1-9]\d*$/.test(text) && BigInt(text) < 1n << 63n;

export function account(node, { id, ...place }) {
  const source = isAccountId(id) ? use(`account ${id}`, LIVE_MS, () => read(`/v1/accounts/${id}`)) : { data: null };
  const isFrozen = source.data?.flags.some(flag => flag.endsWith('frozen'));
  return [
    heading([t('Account {0}', id), source.data && [accountName(id), blocks(source.data)]],
      source.data && [links(id), refreshButton(), freeze(node, source.data), isFrozen && unfreeze(node, source.data)]),
    when(source, found => !found ? empty(t('There is no such account.')) : [
      balances(found), h('div.grid.two', details(node, found), limits(node, found)), holds(node, id),
      statement(node, found, place)]),
  ];
}

export const links = id => [h('a', { href: href({ page: 'orders', account: id }) }, t('Orders')),
  h('a', { href: href({ page: 'merchant', id }) }, t('Payouts'))];

export const blocks = ({ flags }) => flags.filter(flag => BLOCKS.includes(flag)).map(flag => badge('warn', term(flag)));

export const balances = ({ ledger, available, unconfirmed, ...sums }) => tiles([
  [`${t('Balance')} · ${currency(ledger)}`, balance(sums, ledger)],
  [t('Available'), available == null ? t('no limit') : amount(available, ledger)],
  ...unconfirmed == null ? [] : [[t('Unconfirmed'), amount(unconfirmed, ledger)]],
  [t('Held debits'), amount(sums.debits_pending, ledger)],
  [t('Held credits'), amount(sums.credits_pending, ledger)]]);

function details(node, found) {
  const { name, owner } = namesOf(found.id);
  return panel(t('Details'), setName(node, found.id), facts([
    name && [t('Name'), h('bdi', name)],
    owner && [t('Owner'), h('bdi', owner)],
    [t('Ledger and code'), [codeName('ledgers', found.ledger), ' · ', codeName('account_codes', found.code)]],
    [t('Debits'), money(found.debits_posted, found.ledger)],
    [t('Credits'), money(found.credits_posted, found.ledger)],
    [t('Opened'), time(found.timestamp)],
    found.key && [t('Opened with the key'), keyName(found)],
    ...['user_data_128', 'user_data_64', 'user_data_32'].map(key => String(found[key]) !== '0' && [key, found[key]]),
  ]));
}

function limits(node, found) {
  const source = use(`/v1/limits?account_id=${found.id}`, LIVE_MS);
  const guard = found.flags.find(flag => flag.includes('must_not_exceed'));
  const usage = (used, most, format) => most ? t('{0} of {1}', format(used), format(most)) : t('no limit');
  return panel(t('Limits'), [found.available != null && setLimit(node, found),
    source.data && setDailyLimits(node, found, source.data)],
    when(source, daily => facts([
      [t('Guard'), guard ? term(guard) : t('not set')],
      [t('Credit limit'), money(found.credit_limit, found.ledger)],
      [t('Daily amount'), usage(daily.used_debit_amount, daily.max_debit_amount, minor => money(minor, found.ledger))],
      [t('Daily debits'), usage(daily.used_debit_count, daily.max_debit_count, count)]])));
}
