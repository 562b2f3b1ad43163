// Reads payouts and the totals of settlements from the node. A day is an epoch day.
import { readInBounds } from './story.js';

const DAY_MS = 86400000;
/** States in which the merchant's account has the money. */
const STAYS = ['carried', 'withheld', 'given_back', 'returned'];
/** Causes for which all money of a source waits, from a book date on. */
const OF_SOURCES = ['bill_awaited', 'not_reconciled'];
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
 * Page of payouts, newest first. That of a merchant has its money, and its terms if they are known. Empty if the key may not read it.
 * @type {(parameters: Row) => Promise<{ payouts: Row[], terms?: Row, money?: Row, next?: string }>}
 */
export async function loadPayouts(parameters) {
  const { payouts = [], terms, money, next } = await readInBounds('/v1/payouts', parameters) ?? {};
  return { payouts: payouts.map(shown), money, next,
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
 * @type {(account: string, event: Row, today: number, order: Row) => Promise<Row[]>}
 */
export async function loadWay(account, event, today, order) {
  const first = dayOf(event.book_date);
  /** @type {Row[]} */
  const way = [];
  /** @type {Row | undefined} */
  let terms;
  /** @type {Row | undefined} */
  let money;
  let day = first;
  for (; day <= today && day < first + (terms || way.length ? MOST_DAYS : FEW_DAYS); day += FEW_DAYS) {
    const page = await loadPayouts(
      { account_id: account, from_date: dateOf(day), to_date: dateOf(day + FEW_DAYS - 1), payday_of: event.book_date });
    ({ terms, money } = page);
    for (const payout of page.payouts.reverse().filter(each => each.untilNs > BigInt(event.timestamp))) {
      if (payout.ns <= (way.at(-1)?.backNs ?? 0)) continue;
      const cause = causeOf(payout.withheld_for, event, order);
      const state = cause ? 'withheld' : payout.state;
      way.push({ ...payout, terms, state, cause });
      if (!STAYS.includes(state)) return way;
    }
  }
  const cause = causeOf(money?.waiting_for ?? [], event, order);
  return [...way, cause ? { account, terms, state: 'waiting', cause }
    : terms && day > today ? { account, terms, ...prospect(terms, money, today) } : { account, state: 'unknown' }];
}

/**
 * Reason why a payment waits: a break of its order, or else that no bill has confirmed its payer's money of that date.
 * @type {(claims: Row[], event: Row, order: Row) => string | undefined}
 */
const causeOf = (claims, event, { number, scope, payers }) =>
  (claims.find(claim => claim.order_number === number && (claim.scope ?? '') === (scope ?? ''))
    ?? claims.find(claim => OF_SOURCES.includes(claim.cause) && claim.since <= event.book_date
      && payers.some((/** @type {Row} */ payer) => String(payer.account) === String(claim.source_account_id))))?.cause;

/** @type {(terms: Row, money: Row | undefined, today: number) => Row} */
function prospect({ held_back: cause, cycle, payday }, money, today) {
  if (cause) return { state: 'held_back' };
  if (money && BigInt(money.available) + BigInt(money.not_due) < 0) return { state: 'debt' };
  return { state: cycle === 'paused' ? 'paused' : payday < today ? 'late' : 'expected', payday };
}
