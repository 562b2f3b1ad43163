// List of all payouts, and the page of one: its state, the lines that add up to it, and its postings.
import { read, useOnce } from './api.js';
import { h } from './dom.js';
import { PAYOUTS_A_PAGE, causes, paydayOf, payoutState, withheldColumn } from './merchant.js';
import { orderOf } from './orders.js';
import {
  accountLink, facts, heading, none, note, orderLink, pager, panel, payoutLink, refreshButton, route, table, when,
} from './parts.js';
import { findPayout, loadPayouts, loadStart } from './settlement.js';
import { idOf, parentOf } from './story.js';
import { postingName } from './terms.js';
import { NONE, amount, money, t, time } from './text.js';

const STATEMENT_ROWS = 200;
const PENDING = ['hold', 'increment', 'release'];
/** @type {Record<string, string>} */
const LINES = { due: t('Due by the books'), brought_forward: t('Brought forward'), payments: t('Sales'), refunds: t('Refunds'),
  fees: t('Fees'), chargebacks: t('Disputes'), other: t('Other postings'), payouts_returned: t('Payouts that have come back'),
  holds: t('Change of holds'), reserve_released: t('From the reserve'), reserve_kept: t('Kept in the reserve'),
  withheld: t('Withheld'), carried_forward: t('Carried forward') };

/** @typedef {Record<string, any>} Row */

/** @type {(node: any, route: Row) => any[]} */
export const payouts = (node, { next }) => [
  heading(t('Payouts'), refreshButton()),
  when(useOnce(`payouts ${next}`, () => loadPayouts({ limit: PAYOUTS_A_PAGE, next })), page => panel(t('Newest first'), null,
    !page.payouts.length ? none(node, t('No payouts.')) : table(t('Payouts'), page.payouts, [
      [t('Payout'), payoutLink], [t('Merchant'), row => accountLink(row.account, 'merchant')], [t('Payday'), paydayOf],
      [t('State'), payoutState], withheldColumn(page.payouts), [t('Amount'), row => h('b', money(row.amount, row.ledger)), 'number']]),
    pager('next', page.next)))];

/** @type {(node: any, route: Row) => any[]} */
export const payout = (node, { number = '' }) => [
  heading(h('bdi', t('Payout {0}', number)), refreshButton()),
  when(useOnce(`payout ${number}`, () => findPayout(number)), found => found ? payoutView(node, found)
    : none(node, t('There is no such payout.')))];

/** @type {(node: any, found: Row, place?: Row) => any[]} */
export const payoutView = (node, found, { to } = route()) => [
  h('h2.sum', money(found.amount, found.ledger), payoutState(found)),
  panel(t('Details'), null, facts([[t('Payout'), found.number], [t('Merchant'), accountLink(found.account, 'merchant')],
    [t('Payday'), paydayOf(found)]])),
  sum(found),
  found.withheld_for.length > 0 && reasons(found),
  panel(t('Postings'), null, when(useOnce(`postings of ${found.number} ${to}`, () => loadPage(found, to)), page => [
    page.calls.length ? postings(page.calls, found.ledger) : none(node, t('None was found.')),
    note(t('These postings became due with this payout, or with an earlier one whose money had stayed or come back.')),
    page.truncated_at && note(t('Rows before {0} may be missing; suanpan statement has them.', time(page.truncated_at))),
    pager('to', page.next)]))];

/** @type {(found: Row) => any} */
const sum = ({ lines, amount: whole, ledger }) => panel(t('How it adds up'), null, facts([
  ...Object.entries(lines).map(([name, minor]) => minor !== 0 && [LINES[name] ?? name, money(minor, ledger)]),
  [t('Whole payout'), h('b', money(whole, ledger))]]));

/** @type {(found: Row) => any} */
const reasons = ({ withheld_for: claims, ledger }) => causes(t('Why money is withheld'), claims, ledger,
  note(t('These are the largest amounts at that time. No more is withheld than was due.')));

/** @type {(calls: Row[], ledger: number) => any} */
const postings = (calls, ledger) => table(t('Postings'), calls, [
  [t('Order'), ({ order }) => order?.reference ? orderLink(order.reference, order.scope) : NONE],
  [t('Kind'), ({ first, order }) => [postingName(first),
    first.reference && first.reference !== order?.reference && h('small', ' ', h('bdi', first.reference))]],
  [t('Book date'), ({ first }) => first.book_date ?? NONE],
  [t('Gross'), call => amount(call.gross, ledger), 'number'],
  [t('Fees'), call => call.fee ? amount(call.fee, ledger) : NONE, 'number'],
  [t('Net'), call => h('b', money(call.gross + call.fee, ledger)), 'number']]);

/** @type {(id: string | undefined, prefix: string) => boolean} */
const hasPrefix = (id, prefix) => Boolean(id) && BigInt(idOf(id)).toString(16).padStart(32, '0').startsWith(prefix);

/**
 * Adds up the postings of one command, oldest first. Those of a call have roles. Otherwise a fee goes the other way than the main one,
 * or has another code or receiver. The main one is the first, but a refund returns its fees before it takes the money.
 * @type {(rows: Row[], account: string) => Promise<Row>}
 */
async function addUp(rows, account) {
  /** @type {(row: Row) => boolean} */
  const isCredit = row => String(row.credit_account_id) === String(account);
  const main = rows.find(row => ['sale', 'dispute'].includes(row.role));
  const first = main || (['refund', 'reverse'].includes(rows[0].kind) && rows.find(row => !isCredit(row))) || rows[0];
  /** @type {(row: Row) => boolean} */
  const isFee = row => main ? row.role !== main.role : isCredit(row) !== isCredit(first) || row.code !== first.code
    || (row.kind === 'transfer' && !isCredit(row) && row.credit_account_id !== first.credit_account_id);
  /** @type {(some: Row[]) => bigint} */
  const total = some => some.reduce((all, row) => all + (isCredit(row) ? BigInt(row.amount) : -BigInt(row.amount)), 0n);
  return { first, order: first.reference && await orderOf(first), gross: total(rows.filter(row => !isFee(row))),
    fee: total(rows.filter(isFee)) };
}

/** @type {(found: Row, to: string) => Promise<Row>} */
async function loadPage(found, to) {
  const path = `/v1/accounts/${found.account}/transfers`;
  const from = await loadStart(found);
  const page = await read(path, { reversed: true, limit: STATEMENT_ROWS, from, to: to || found.untilNs - 1n });
  /** @type {Map<string, Row[]>} */
  const commands = new Map();
  for (const row of page.transfers) commands.set(String(row.sequence), [row, ...commands.get(String(row.sequence)) ?? []]);
  const all = [...commands.values()];
  const whole = page.next && all.length > 1 ? all.slice(0, -1) : all; // the last one can go on in the next page
  /** @type {Row[]} */
  const calls = [];
  for (const rows of whole) {
    const posted = rows.filter(row => !PENDING.includes(row.kind) && row.reversed !== 'hold'
      && ![row.id, parentOf(row)].some(id => hasPrefix(id, found.own_id_prefix)));
    if (posted.length) calls.push(await addUp(posted, found.account));
  }
  return { ...page, calls, next: page.next && BigInt(whole.at(-1)?.[0].timestamp) - 1n };
}
