// Periods of book dates in lists: their fields, what is wrong with them, and their place in the statement of an account.
import { read, useOnce } from './api.js';
import { bookDate } from './node.js';
import { empty, field, marked, none, note, when } from './parts.js';
import { dateOf, dayOf } from './settlement.js';
import { readInBounds } from './story.js';
import { term } from './terms.js';
import { t } from './text.js';

const PROBE_ROWS = 100;

/** @typedef {Record<string, any>} Row */
/** @typedef {{from_date?: string, to_date?: string}} Period */

/** @type {(period: Period) => any[]} */
export const periodFields = period => [field(t('From date'), { type: 'date', name: 'from_date', value: period.from_date }),
  field(t('To date'), { type: 'date', name: 'to_date', value: period.to_date })];

/** @type {(text: string) => boolean} */
const isDate = text => /^\d{4}-\d\d-\d\d$/.test(text) && dayOf(text) > 0 && dateOf(dayOf(text)) === text;

/** @type {(today: string | null, period: Period) => string | false | undefined} */
function faultOf(today, { from_date: from, to_date: to }) {
  const invalid = [from, to].find(date => date && !isDate(date));
  if (invalid) return t('{0} is not a date from 1970-01-02 to 9999-12-31.', invalid);
  if (from && to && from > to) return t('The dates are in the wrong order: {0} is after {1}.', from, to);
  if (!today) return (from || to) && term('day_cut_needed');
  return from && from > today && t('{0} has not begun. The book date is {1}.', from, today);
}

/**
 * Message in the place of a list whose period can have no rows.
 * @type {(node: any, period: Period) => any}
 */
export function periodFault(node, period) {
  const fault = faultOf(bookDate(node), period);
  return fault && empty(marked('warn', fault));
}

/** @type {(node: any, account: string, period: Period) => Promise<string | false | null | undefined>} */
async function loadCause(node, account, { from_date: from, to_date: to }) {
  if (!account) {
    const sums = to && to < (bookDate(node) ?? '') && await readInBounds('/v1/trial-balance', { book_date: to });
    return sums?.result === 'book_date_not_closed' && t('The book dates begin after {0}.', to);
  }
  if (!await readInBounds(`/v1/accounts/${account}`)) return !node.key.bounds && t('There is no account {0}.', account);
  const [oldest, newest] = await Promise.all([false, true].map(reversed =>
    readInBounds(`/v1/accounts/${account}/transfers`, { limit: 1, reversed })));
  if (!oldest || oldest.truncated_at) return null;
  if (!oldest.transfers.length) return t('Account {0} has never had a posting.', account);
  const [first, last] = [oldest, newest].map(page => page.transfers[0].book_date);
  if (to && first > to) return t('The first posting of account {0} has the book date {1}.', account, first);
  return from && last < from && t('The last posting of account {0} has the book date {1}.', account, last);
}

/**
 * Text of an empty list, and whether its account or its dates are the cause. The account can be empty.
 * @type {(node: any, account: string, period: Period, text: string) => any}
 */
export const emptyList = (node, account, period, text) =>
  when(useOnce(`cause ${account} ${period.from_date} ${period.to_date}`, async () => await loadCause(node, account, period) || null),
    cause => [none(node, text), cause && note(marked('warn', cause))]);

/**
 * Newest row of an account up to the end of a book date, or up to now. Book dates only rise, so a bisection of the time finds it.
 * `isUnsure` = the node has forgotten rows that can be newer.
 * @type {(account: string, date?: string) => Promise<{row?: Row, isUnsure: boolean}>}
 */
export async function lastRow(account, date) {
  /** @type {(row: Row) => boolean} */
  const isEarly = row => !date || !row.book_date || row.book_date <= date;
  // All rows up to lowNs are early, and all after highNs are late; 0 = now.
  let [lowNs, highNs, wholeNs] = [0n, 0n, 0n];
  /** @type {Row | undefined} */
  let early;
  /** @type {(toNs: bigint, limit: number) => Promise<Row[]>} */
  const newest = async (toNs, limit) => {
    const page = await read(`/v1/accounts/${account}/transfers`, { reversed: true, from: lowNs + 1n, to: toNs, limit });
    if (page?.truncated_at) wholeNs = BigInt(page.truncated_at);
    return page?.transfers ?? [];
  };
  for (;;) {
    const rows = await newest(highNs, date ? PROBE_ROWS : 1);
    if (rows.some(isEarly) || rows.length < PROBE_ROWS) {
      const row = rows.find(isEarly) ?? early;
      return { row, isUnsure: BigInt(row?.timestamp ?? 0) < wholeNs };
    }
    highNs = BigInt(rows[PROBE_ROWS - 1].timestamp) - 1n;
    const middleNs = (lowNs + highNs + 1n) / 2n;
    const [row] = await newest(middleNs, 1);
    if (row && !isEarly(row)) highNs = BigInt(row.timestamp) - 1n;
    else [lowNs, early] = [middleNs, row ?? early];
  }
}
