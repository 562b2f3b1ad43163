// Statement of an account for a period of book dates, with its opening and closing balance.
import { read, useOnce } from './api.js';
import { h } from './dom.js';
import { nameOf, payoutOf } from './names.js';
import { bookDate } from './node.js';
import { orderOf } from './orders.js';
import {
  accountLink, field, filters, keyName, marked, note, orderLink, pager, panel, paymentLink, table, tiles, when,
} from './parts.js';
import { emptyList, lastRow, periodFault, periodFields } from './period.js';
import { dateOf, dayOf } from './settlement.js';
import { postingName, term } from './terms.js';
import { NONE, amount, balance, t, time } from './text.js';

const ROWS = 25;
const UNPOSTED = ['hold', 'increment', 'release', 'confirm', 'unconfirm'];
const NOTHING = { debits_posted: 0, credits_posted: 0, timestamp: 0 };

/** @typedef {Record<string, any>} Row */
/** @typedef {{row?: Row, isUnsure: boolean}} End */

/**
 * Last rows before a period and in it. They have the balances, and their times enclose the rows of the period.
 * @type {(id: string, period: Row) => Promise<End[]>}
 */
const loadEnds = (id, { from_date: from, to_date: to }) =>
  Promise.all([from ? lastRow(id, dateOf(dayOf(from) - 1)) : { isUnsure: false }, lastRow(id, to)]);

/** @type {(id: string, ends: End[], place: Row) => Promise<Row>} */
async function loadRows(id, ends, { until, next }) {
  const [beforeNs, lastNs] = ends.map(({ row = NOTHING }) => BigInt(row.timestamp));
  const untilNs = Date.parse(until) > 0 ? BigInt(Date.parse(until) + 60000) * 1000000n - 1n : lastNs;
  if (!lastNs) return { transfers: [] };
  const page = await read(`/v1/accounts/${id}/transfers`,
    next ? { next } : { reversed: true, limit: ROWS, from: beforeNs + 1n, to: untilNs < lastNs ? untilNs : lastNs });
  return { ...page, transfers: await Promise.all(page.transfers.map(async (/** @type {Row} */ row) =>
    ({ ...row, order: !payoutOf(row) && await orderOf(row).catch(() => null) }))) }; // without it, the row has its own number
}

/** @type {(node: any, ledger: number, ends: End[], period: Row) => any[]} */
function sums(node, ledger, [opening, closing], { to_date: to }) {
  const [before, last] = [opening.row ?? NOTHING, closing.row ?? NOTHING];
  const isUnsure = opening.isUnsure || closing.isUnsure;
  /** @type {(name: 'debits_posted' | 'credits_posted') => string} */
  const turnover = name => isUnsure ? t('Unknown') : amount(BigInt(last[name]) - BigInt(before[name]), ledger);
  const today = bookDate(node);
  return [
    tiles([[t('Opening balance'), opening.isUnsure ? t('Unknown') : balance(before, ledger)],
      [t('Debits in the period'), turnover('debits_posted')], [t('Credits in the period'), turnover('credits_posted')],
      [t('Closing balance'), closing.isUnsure ? t('Unknown') : balance(last, ledger)]]),
    isUnsure && note(marked('warn', t('The node has forgotten rows of this period; suanpan statement has them.'))),
    opening.row && !opening.row.book_date && note(t('Postings from before the first day-cut count in the opening balance.')),
    today && !(to && to < today) && note(t('The book date {0} is still open, so the closing balance can change.', today))];
}

/**
 * Number of the payout or the order, and then that of the step.
 * @type {(row: Row) => any[]}
 */
const numbers = ({ order, ...row }) => [
  order?.step ? orderLink(order.reference, order.scope) : paymentLink({ ...row, reference: order?.reference ?? row.reference }),
  order?.reference && row.reference && row.reference !== order.reference && h('small', ' ', h('bdi', row.reference))];

/** @type {(id: string, ledger: number, rows: Row[]) => any} */
function postings(id, ledger, rows) {
  /** @type {(row: Row) => boolean} */
  const isDebit = row => String(row.debit_account_id) === id;
  /** @type {(row: Row) => any} */
  const moved = row => UNPOSTED.includes(row.kind) || row.reversed === 'hold'
    ? h('small', `(${amount(row.amount, ledger)})`) : amount(row.amount, ledger);
  return table(t('Statement'), rows, [
    [t('Book date'), row => row.book_date ?? NONE],
    [t('Time'), row => time(row.timestamp).slice(0, -4)],
    [t('Kind'), row => [postingName(row), row.status && h('small', ' ', term(row.status)),
      nameOf('transfer_codes', row.code) && [' · ', h('bdi', nameOf('transfer_codes', row.code))]]],
    rows.some(row => row.key) && [t('Key'), keyName],
    [t('Order, payout or id'), numbers],
    [t('Other account'), row => accountLink(isDebit(row) ? row.credit_account_id : row.debit_account_id)],
    [t('Debits'), row => isDebit(row) && moved(row), 'number'],
    [t('Credits'), row => !isDebit(row) && moved(row), 'number'],
    [t('Balance'), row => h('b', balance(row, ledger)), 'number'],
    rows.some(row => row.unconfirmed != null) && [t('Unconfirmed'), row => amount(row.unconfirmed, ledger), 'number']]);
}

/** @type {(node: any, account: Row, place: Row) => any} */
export function statement(node, { id: number, ledger }, place) {
  const [id, { from_date: from, to_date: to, until, next }] = [String(number), place];
  /** @type {(page: Row) => any[]} */
  const rows = page => [
    page.transfers.length ? postings(id, ledger, page.transfers)
      : emptyList(node, id, place, until ? t('No postings until {0}.', until.replace('T', ' ')) : t('No postings.')),
    note(t('Newest first. Amounts in brackets change only what is held or unconfirmed.')),
    page.truncated_at && note(marked('warn', t('Rows before {0} may be missing; suanpan statement has them.', time(page.truncated_at)))),
    pager('next', page.next)];
  /** @type {(ends: End[]) => any[]} */
  const view = ends => [sums(node, ledger, ends, place),
    when(useOnce(`statement ${id} ${ends.map(end => end.row?.timestamp)} ${until} ${next}`, () => loadRows(id, ends, place)), rows)];
  return panel(t('Statement'),
    filters([from, to, until], periodFields(place), field(t('Until'), { type: 'datetime-local', name: 'until', value: until })),
    periodFault(node, place) || when(useOnce(`period ${id} ${from} ${to}`, () => loadEnds(id, place)), view));
}
