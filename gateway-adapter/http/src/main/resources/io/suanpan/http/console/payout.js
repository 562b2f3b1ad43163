// Page of a payout: its state, and the orders whose money it has.
import { read, useOnce } from './api.js';
import { h } from './dom.js';
import { paydayOf, payoutState } from './merchant.js';
import { loadOrders, orderTable } from './orders.js';
import { accountLink, facts, heading, none, note, pager, panel, refreshButton, route, when } from './parts.js';
import { dayOf, findPayout, loadStart } from './settlement.js';
import { money, t, time } from './text.js';

const STATEMENT_ROWS = 1000;

/** @typedef {Record<string, any>} Row */

/** @type {(node: any, route: Row) => any[]} */
export const payout = (node, { number = '' }) => [
  heading(h('bdi', t('Payout {0}', number)), refreshButton()),
  when(useOnce(`payout ${number}`, () => findPayout(number)), found => found ? payoutView(node, found)
    : none(node, t('There is no such payout.')))];

/** @type {(node: any, found: Row, place?: Row) => any[]} */
export const payoutView = (node, found, { to } = route()) => [
  h('h2.sum', money(found.amount, found.ledger), payoutState(found)),
  panel(t('Details'), null, facts([[t('Payout'), found.number], [t('Merchant'), accountLink(found.account, 'merchant')],
    [t('Payday'), paydayOf(found)], found.kept && [t('Kept in the reserve'), money(found.kept, found.ledger)],
    found.released && [t('From the reserve'), money(found.released, found.ledger)]])),
  panel(t('Orders'), null, when(useOnce(`orders of ${found.number} ${to}`, () => loadPage(found, to)), page => [
    page.orders.length ? orderTable(page.orders) : none(node, t('None was found.')),
    note(t('These orders were paid, refunded or disputed in the time of this payout. Their figures are those of today.')),
    page.truncated_at && note(t('Rows before {0} may be missing; suanpan statement has them.', time(page.truncated_at))),
    pager('to', page.next)]))];

/** @type {(found: Row, to: string) => Promise<Row>} */
async function loadPage(found, to) {
  const path = `/v1/accounts/${found.account}/transfers`;
  const first = (await read(path, { limit: 1 })).transfers[0];
  const from = await loadStart(found, dayOf(first?.book_date));
  const page = await read(path, { reversed: true, limit: STATEMENT_ROWS, from, to: to || found.untilNs - 1n });
  const moved = page.transfers.filter((/** @type {Row} */ row) => row.reference && !['hold', 'increment', 'release'].includes(row.kind));
  const { orders, rest } = await loadOrders(moved);
  return { ...page, orders, next: rest?.timestamp ?? (page.next && BigInt(page.transfers.at(-1).timestamp) - 1n) };
}
