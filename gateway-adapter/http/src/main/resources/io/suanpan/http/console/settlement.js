// Reads payouts and the totals of settlements from the node. A day is an epoch day.
import { readInBounds } from './story.js';

const DAY_MS = 86400000;
/** States in which the merchant's account has the money. */
const STAYS = ['carried', 'withheld', 'given_back', 'returned'];
/** Days in which a payout is searched: the longest cycle, and a month for an account without known terms. */
const [MOST_DAYS, FEW_DAYS] = [600, 35];

/** @typedef {Record<string, any>} Row */

/** @type {(date: string) => number} */
export const dayOf = date => Date.parse(date) / DAY_MS;
/** @type {(day: number) => string} */
export const dateOf = day => new Date(day * DAY_MS).toISOString().slice(0, 10);

/** @type {(run: Row) => Row} */
const shownRun = run => ({ ...run, day: dayOf(run.book_date),
  ...'fees' in run && { rest: BigInt(run.total) - BigInt(run.payments) - BigInt(run.refunds) - BigInt(run.fees) } });

/**
 * Recent settlements of each plan of the end-of-day run, oldest first. None if the key does not see all plans.
 * @type {() => Promise<Row[][]>}
 */
export async function loadPlans() {
  const { plans = [] } = await readInBounds('/v1/settlements') ?? {};
  return plans.map((/** @type {Row} */ plan) => plan.settlements.map(shownRun));
}

/** @type {(payout: Row) => Row} */
const shown = payout => ({ ...payout, number: payout.id, account: payout.account_id, payday: dayOf(payout.payday),
  untilNs: BigInt(payout.takings_until), ns: BigInt(payout.timestamp), backNs: BigInt(payout.back_at ?? payout.timestamp) });

/**
 * Page of payouts, newest first. That of a merchant has its terms, if they are known. Empty if the key may not read it.
 * @type {(parameters: Row) => Promise<{ payouts: Row[], terms?: Row, next?: string }>}
 */
export async function loadPayouts(parameters) {
  const { payouts = [], terms, next } = await readInBounds('/v1/payouts', parameters) ?? {};
  return { payouts: payouts.map(shown), next,
    terms: terms && { ...terms, reservePercent: terms.reserve_ppm / 10000, payday: dayOf(terms.payday) } };
}

/**
 * Payout with a number in its long or short form; null = none.
 * @type {(text: string) => Promise<Row | null>}
 */
export async function findPayout(text) {
  const found = /^(\d{8}-\d{1,19}|[\da-z]{16})$/i.test(text) ? await readInBounds(`/v1/payouts/${text}`) : null;
  return found && shown(found);
}

/**
 * Time from which a payout has the takings: the end of the last one whose money had not come back by then.
 * @type {(payout: Row, next?: string) => Promise<bigint>}
 */
export async function loadStart(payout, next) {
  const page = await loadPayouts({ account_id: payout.account, to_date: dateOf(dayOf(payout.book_date) - 1), limit: 5, next });
  return page.payouts.find(earlier => !(STAYS.includes(earlier.state) && earlier.backNs < payout.ns))?.untilNs
    ?? (page.next ? loadStart(payout, page.next) : 0n);
}

/**
 * Way of a payee's money: the settlements that have had it, and last what it still waits for.
 * @type {(account: string, event: Row, today: number, order?: Row) => Promise<Row[]>}
 */
export async function loadWay(account, event, today, order) {
  const first = dayOf(event.book_date);
  /** @type {Row[]} */
  const way = [];
  /** @type {Row | undefined} */
  let terms;
  let day = first;
  for (; day <= today && day < first + (terms || way.length ? MOST_DAYS : FEW_DAYS); day += FEW_DAYS) {
    const page = await loadPayouts(
      { account_id: account, from_date: dateOf(day), to_date: dateOf(day + FEW_DAYS - 1), payday_of: event.book_date });
    terms = page.terms;
    for (const payout of page.payouts.reverse().filter(each => each.untilNs > BigInt(event.timestamp))) {
      if (payout.ns <= (way.at(-1)?.backNs ?? 0)) continue;
      const state = withholds(payout, order) ? 'withheld' : payout.state;
      way.push({ ...payout, terms, state });
      if (!STAYS.includes(state)) return way;
    }
  }
  return [...way, terms && day > today ? { account, terms, ...prospect(terms, today) } : { account, state: 'unknown' }];
}

/** @type {(payout: Row, order?: Row) => boolean} */
const withholds = (payout, order) => payout.withheld_for.some((/** @type {Row} */ claim) =>
  !claim.booked && claim.cause.startsWith('sale') && claim.order_number === order?.number && (claim.scope ?? '') === (order?.scope ?? ''));

/** @type {(terms: Row, today: number) => Row} */
const prospect = ({ held_back: cause, cycle, payday }, today) => cause ? { state: 'held_back' }
  : { state: cycle === 'paused' ? 'paused' : payday < today ? 'late' : 'expected', payday };
