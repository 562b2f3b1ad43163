// Reads what settlement has left in the ledger. Its classes Step, Remark, Payout and Notices define ids and contents.
// A day is an epoch day.
import { isAccountId } from './account.js';
import { idOf, readInBounds } from './story.js';

const DAY_MS = 86400000;
const STEPS = { payout: 0, keep: 1, release: 2, giveBack: 4, late: 5, return: 6, turn: 8, paidOut: 9, note: 12,
  arrears: 14, remark: 15 };
const REMARKS = { watched: 1, closed: 3, sums: 6, failed: 7 };
const NOTICES = { plan: 0, calendar: 1, terms: 2 };
const STATES = ['written', 'accepted', 'rejected', 'given_back', 'paid', 'debited', 'returning', 'returned', 'unclear',
  'mismatched'];
/** States in which the merchant's account has the money. */
const STAYS = ['carried', 'given_back', 'returned'];
const CYCLES = ['daily', 'weekly', 'monthly', 'paused'];
const MARKS = 1000;
/** Days in which a payout is searched: the longest cycle, and a month for an account without known terms. */
const [MOST_DAYS, FEW_DAYS] = [600, 35];

/** @typedef {Record<string, any>} Row */

/** @type {(date: string) => number} */
export const dayOf = date => Date.parse(date) / DAY_MS;
/** @type {(day: number) => string} */
export const dateOf = day => new Date(day * DAY_MS).toISOString().slice(0, 10);
/** @type {(id: string) => bigint[]} */
const halves = id => [BigInt(idOf(id)) >> 64n, BigInt(idOf(id))].map(half => BigInt.asIntN(64, half));

/** @type {(prefix: bigint, day: number, tail: number, subject: string | number) => Promise<Row | null>} */
function record(prefix, day, tail, subject) {
  const high = prefix << 40n | BigInt(day) << 16n | BigInt(8 << 12 | tail << 1) | BigInt(subject) >> 62n;
  return readInBounds(`/v1/transfers/${high << 64n | 1n << 63n | BigInt.asUintN(62, BigInt(subject))}`);
}

/**
 * Last version that was done. Versions have no gaps, so it takes growing steps to their end.
 * @type {(readVersion: (version: number) => Promise<Row | null>, most: number) => Promise<Row | undefined>}
 */
async function newest(readVersion, most) {
  let last;
  let count = 0;
  for (let end = most; count < end;) {
    const version = Math.min(Math.max(0, 2 * count - 1), (count + end) >> 1);
    const found = await readVersion(version);
    if (found) [last, count] = [found, version + 1];
    else end = version;
  }
  while (last && last.result !== 'ok') last = --count ? await readVersion(count - 1) : null;
  return last ?? undefined;
}

/** @type {(name: keyof typeof STEPS, day: number, account: string, attempts?: number) => Promise<Row | undefined>} */
const step = (name, day, account, attempts = 128) =>
  newest(attempt => record(0x5E771En, day, STEPS[name] << 7 | attempt, account), attempts);
/** @type {(kind: keyof typeof NOTICES, subject: string | number, block?: number) => Promise<Row | undefined>} */
const notice = (kind, subject, block = 0) =>
  newest(version => record(0x5E771Fn, version, NOTICES[kind] << 9 | block % 512, subject), 1 << 24);

/**
 * Recent finished settlements of a plan, oldest first.
 * @type {(control: string) => Promise<Row[]>}
 */
async function loadRuns(control) {
  const page = await readInBounds(`/v1/accounts/${control}/transfers`, { reversed: true, credits: true, limit: MARKS });
  const runs = new Map();
  for (const mark of page?.transfers.reverse() ?? []) {
    const [high] = halves(mark.id);
    const [day, kind, remark] = [high >> 16n & 0xFFFFFFn, high >> 8n & 15n, high >> 1n & 127n].map(Number);
    if (high >> 40n === 0x5E771En) runs.set(day, { day, ledger: mark.ledger, ...runs.get(day), ...told(mark, kind, remark) });
  }
  return [...runs.values()].filter(run => 'total' in run).sort((a, b) => a.day - b.day)
    .map(run => 'fees' in run ? { ...run, rest: run.total - run.payments - run.refunds - run.fees } : run);
}

/** @type {(mark: Row, kind: number, remark: number) => Row | undefined} */
function told(mark, kind, remark) {
  const number = BigInt.asIntN(64, BigInt(mark.user_data_64));
  const [payments, refunds] = halves(mark.user_data_128);
  if (kind === STEPS.turn && mark.user_data_32) return { total: number };
  if (kind === STEPS.paidOut) return { isAnswered: true };
  return kind !== STEPS.remark ? {} : { [REMARKS.watched]: { isWatched: true }, [REMARKS.closed]: { isWatched: false },
    [REMARKS.sums]: { payments, refunds, fees: number }, [REMARKS.failed]: { failed: number, isWatched: false } }[remark];
}

/**
 * Settlements of each plan of the night. None if the key does not see all plans.
 * @type {() => Promise<Row[][]>}
 */
export async function loadPlans() {
  const length = (await notice('plan', 1))?.user_data_32 ?? 0;
  const plans = await Promise.all(Array.from({ length }, (_, i) => notice('plan', i + 1)));
  return plans.every(Boolean) ? Promise.all(plans.map(plan => loadRuns(plan?.debit_account_id))) : [];
}

/**
 * Terms of a merchant, with the last settled day and the cause that has held it back then; null = none are known.
 * @type {(account: string) => Promise<Row | null>}
 */
export async function loadTerms(account) {
  const found = await notice('terms', account);
  if (!found) return null;
  const [reserve, minimum] = halves(found.user_data_128);
  const settled = (await loadRuns(found.debit_account_id)).at(-1)?.day ?? 0;
  return { control: found.debit_account_id, reserve, minimum, settled, calendar: {},
    cycle: CYCLES[found.user_data_32 >> 16], number: found.user_data_32 & 0xFFFF,
    reservePercent: Math.floor(found.user_data_64 / 0x10000) / 10000, reserveDays: found.user_data_64 % 0x10000,
    arrears: (await step('arrears', settled, account, 1))?.user_data_64 };
}

/**
 * First day from one on that is a business day, or on which the bank pays; NaN = the calendar does not reach there.
 * @type {(terms: Row, from: number, pays?: boolean) => Promise<number>}
 */
async function openDay(terms, from, pays) {
  const block = from && await (terms.calendar[from >> 6] ??= notice('calendar', terms.control, from >> 6));
  if (!block) return NaN;
  return halves(block.user_data_128)[pays ? 1 : 0] >> BigInt(from & 63) & 1n ? openDay(terms, from + 1, pays) : from;
}

/**
 * Day after the settlement that is due for the takings of a day.
 * @type {(terms: Row, day: number) => Promise<number>}
 */
async function dueDay(terms, day) {
  let due = day;
  if (terms.cycle === 'daily') {
    for (let i = 0; i < terms.number; i++) due = await openDay(terms, due + 1);
    return Math.max(due, day + 1);
  }
  const inMonth = (later = 0) => new Date((due + later) * DAY_MS).getUTCDate();
  const fits = () => terms.cycle === 'weekly' ? (due + 3) % 7 + 1 === terms.number
    : inMonth() === terms.number || (inMonth() < terms.number && inMonth(1) === 1);
  do due++; while (!fits());
  return openDay(terms, due);
}

/**
 * First payday for the takings of a day whose settlement is still to come; NaN = none is known.
 * @type {(terms: Row | null, day: number) => Promise<number>}
 */
export async function payday(terms, day) {
  if (!terms || terms.cycle === 'paused' || !day) return NaN;
  for (let from = Math.max(day, terms.settled - MOST_DAYS); ; from++) {
    const due = await dueDay(terms, from);
    if (due > terms.settled + 1 || from > terms.settled) return openDay(terms, due, true);
  }
}

/**
 * Settlement of a merchant for a day; null = it had none. Without notes, the money shows the state.
 * @type {(account: string, terms: Row | null, day: number) => Promise<Row | null>}
 */
export async function loadPayout(account, terms, day) {
  const hold = await step('payout', day, account, 1);
  if (!hold) return null;
  const [note, returned, givenBack, late, kept, released] = await Promise.all([step('note', day, account),
    step('return', day, account), step('giveBack', day, account), step('late', day, account),
    step('keep', day, account, 1), step('release', day, account, 1)]);
  const noted = STATES[note?.user_data_32 & 0xFF];
  const byMoney = returned ? 'returned' : hold.status === 'captured' || late ? 'paid' : 'given_back';
  const isAhead = hold.status !== 'held' && ['written', 'accepted', 'rejected'].includes(noted);
  return { day, number: `${dateOf(day).replaceAll('-', '')}-${account}`, amount: hold.amount, ledger: hold.ledger,
    state: !hold.amount ? 'carried' : isAhead ? byMoney : noted, kept: kept?.amount, released: released?.amount,
    reserve: kept?.credit_account_id ?? released?.debit_account_id,
    payday: terms && await openDay(terms, dayOf(hold.book_date), true) || dayOf(hold.book_date),
    untilNs: halves(hold.user_data_128)[0], ns: BigInt(hold.timestamp),
    backNs: BigInt((returned ?? givenBack ?? hold).timestamp) };
}

/**
 * Payout with a number in its long or short form, as the class PayoutNumber has them; null = none.
 * @type {(text: string) => Promise<Row | null>}
 */
export async function findPayout(text) {
  const [, year, month, date, long] = text.match(/^(\d{4})(\d\d)(\d\d)-([1-9]\d*)$/) ?? [];
  const [, short, digits] = text.match(/^([a-z][\da-z]{2})([01][\da-z]{12})$/i) ?? [];
  const day = short ? parseInt(short, 36) - 10 * 36 * 36 + dayOf('2000-01-01') : dayOf(`${year}-${month}-${date}`);
  const account = long ?? String([...digits ?? ''].reduce((sum, digit) => sum * 36n + BigInt(parseInt(digit, 36)), 0n));
  if (!(day > 0) || !isAccountId(account) || (long && dateOf(day) !== `${year}-${month}-${date}`)) return null;
  const terms = await loadTerms(account);
  const found = await loadPayout(account, terms, day);
  return found && { ...found, account, terms };
}

/**
 * Time from which a payout has the takings: the end of the last one whose money had not come back by then.
 * @type {(payout: Row, firstDay: number) => Promise<bigint>}
 */
export async function loadStart({ account, day, ns }, firstDay) {
  for (let before = day - 1; before >= (firstDay || day - MOST_DAYS); before--) {
    const earlier = await loadPayout(account, null, before);
    if (earlier && !(STAYS.includes(earlier.state) && earlier.backNs < ns)) return earlier.untilNs;
  }
  return 0n;
}

/**
 * Way of a payee's money: the settlements that have had it, and last what it still waits for.
 * @type {(account: string, event: Row, today: number) => Promise<Row[]>}
 */
export async function loadWay(account, event, today) {
  const [terms, first] = [await loadTerms(account), dayOf(event.book_date)];
  /** @type {Row[]} */
  const way = [];
  let day = first;
  for (; day < today && day < first + (terms || way.length ? MOST_DAYS : FEW_DAYS); day++) {
    const payout = await loadPayout(account, terms, day);
    if (payout && payout.untilNs > BigInt(event.timestamp) && payout.ns > (way.at(-1)?.backNs ?? 0)) {
      way.push({ ...payout, account, terms });
      if (!STAYS.includes(payout.state)) return way;
    }
  }
  if (!terms || day !== today) return [...way, { account, state: 'unknown' }];
  if (terms.arrears !== undefined) return [...way, { account, terms, state: 'held_back' }];
  const expected = await payday(terms, first);
  const state = terms.cycle === 'paused' ? 'paused' : expected < today ? 'late' : 'expected';
  return [...way, { account, terms, state, payday: expected }];
}
