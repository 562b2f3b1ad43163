// Page of the nights: for each book date, how far its end of day has come.
import { use, useOnce } from './api.js';
import { h } from './dom.js';
import { badge, heading, note, panel, refreshButton, table, tiles, when } from './parts.js';
import { dateOf, dayOf, loadPlans } from './settlement.js';
import { amount, count, currency, duration, localTime, money, NONE, t } from './text.js';

const EVERY_MS = 2000;
/** Older dates appear only while something is open. */
const RECENT_DAYS = 31;
const STEPS = ['reconciled', 'settled', 'paid_out', 'proved', 'differences', 'carried'];

/** @typedef {Record<string, any>} Night */

/** @type {(from: string, to: string) => number} */
const days = (from, to) => dayOf(to) - dayOf(from);
/** @type {(date: string, back: number) => string} */
const before = (date, back) => dateOf(dayOf(date) - back);

/** @type {(node: any) => any[]} */
export function nights(node) {
  const lateS = node.metrics.get('suanpan_day_cut_late_seconds');
  return [heading(t('End of day'), refreshButton()),
    when(use('/v1/nights', EVERY_MS), (/** @type {any} */ answer) => view(answer, lateS))];
}

/** @type {(answer: {book_date: ?string, nights: Night[]}, lateS: number) => any[]} */
function view({ book_date: today, nights: noted }, lateS) {
  const open = noted.filter(night => night.differences_count > 0);
  const total = open.reduce((sum, night) => sum + night.differences_count, 0);
  const plans = useOnce(`plans ${JSON.stringify(noted)}`, loadPlans);
  return [
    tiles([[t('Book date'), today ?? t('not set')], [t('Open breaks'), count(total), total > 0 && 'warn'],
      [t('Age of the oldest, in days'), today && open.length ? count(days(open[0].book_date, today)) : NONE]]),
    panel(t('Book dates'), null, today && when(plans, runs => dates(today, noted, lateS, runs)),
      note(noted.length ? t('The output of “suanpan night” names each cause and each break.')
        : t('There was no end-of-day run yet. “suanpan night” reconciles, settles and checks the bank.'))),
    plans.data?.flat().length > 0 && amounts(plans.data.flat()),
  ];
}

/**
 * Newest first. A closed date without notes is one that no night has reached.
 * @type {(today: string, noted: Night[]) => Night[]}
 */
function rows(today, noted) {
  const byDate = new Map(noted.map(night => [night.book_date, night]));
  const recent = Array.from({ length: noted.length ? Math.min(RECENT_DAYS, days(noted[0].book_date, today)) : 0 },
    (_, i) => before(today, i + 1));
  const older = noted.filter(night => days(night.book_date, today) > RECENT_DAYS
    && STEPS.some(step => ['waiting', 'stopped'].includes(night[step])));
  return [{ book_date: today }, ...recent.map(date => byDate.get(date) ?? { book_date: date }), ...older.reverse()];
}

/** @type {(today: string, noted: Night[], lateS: number, plans: Night[][]) => any} */
function dates(today, noted, lateS, plans) {
  const current = lateS > 0 ? badge('bad', t('{0} late', duration(lateS))) : badge('unknown', t('Not yet'));
  /** @type {(title: string, cell: (night: Night) => any) => any} */
  const closed = (title, cell) => [title, (/** @type {Night} */ night) => night.book_date === today ? NONE : cell(night)];
  return table(t('Book dates'), rows(today, noted), [
    [t('Book date'), (/** @type {Night} */ night) => night.book_date],
    [t('Cut'), (/** @type {Night} */ night) => night.book_date === today ? current : badge('ok', t('Done'))],
    closed(t('Reconciled'), night => state(night, 'reconciled', t('Bills missing: {0}', night.reconciled_count))),
    closed(t('Settled'), night => state(night, 'settled', t('Payouts: {0}', count(night.settled_count)))),
    closed(t('Paid out'), night => paidOut(night, plans)),
    closed(t('Bank reconciled'), night => state(night, 'proved')),
    closed(t('Open breaks'), night => differences(night, days(night.book_date, today))),
  ]);
}

/**
 * The settlements are newer than the night's note: a person can book the bank's answers too.
 * @type {(night: Night, plans: Night[][]) => any}
 */
function paidOut(night, plans) {
  const day = dayOf(night.book_date);
  const runs = plans.flatMap(all => all[0]?.day <= day && all.find(run => run.day >= day) || []);
  if (!runs.length || night.paid_out === 'stopped') return state(night, 'paid_out');
  const troubled = runs.filter(run => run.day === day && (run.failed > 0 || run.in_doubt));
  if (troubled.length) {
    return troubled.map(run =>
      badge('warn', run.failed > 0 ? t('{0} failed', money(run.failed, run.ledger)) : t('Some are unclear')));
  }
  const isPaid = runs.length === plans.length && runs.every(run => run.answered || !run.total);
  return state(isPaid ? { paid_out: runs.some(run => run.day === day) ? 'done' : 'covered' } : night, 'paid_out');
}

/** @type {(runs: Night[]) => any} */
function amounts(runs) {
  const newest = Math.max(...runs.map(run => run.day));
  /** @type {(title: string, name: string) => any} */
  const column = (title, name) =>
    [title, (/** @type {Night} */ run) => name in run ? amount(run[name], run.ledger) : NONE, 'number'];
  return panel(t('Settled amounts'), null,
    table(t('Settled amounts'), runs.filter(run => run.day > newest - RECENT_DAYS).sort((a, b) => b.day - a.day), [
      [t('Book date'), run => [dateOf(run.day), h('small', ' ', currency(run.ledger))]],
      column(t('Payments'), 'payments'), column(t('Refunds and disputes'), 'refunds'), column(t('Fees'), 'fees'),
      column(t('Reserves, waiting, other'), 'rest'), column(t('Payouts'), 'total'), column(t('Of them failed'), 'failed')]),
    note(t('Each row has what was due on that date. A later payday pays a failed payout again, once it is back.')));
}

/** @type {(night: Night, step: string, detail?: string) => any} */
function state(night, step, detail) {
  /** @type {Record<string, string[]>} */
  const looks = { done: ['ok', t('Done')], covered: ['ok', t('By a later date')], waiting: ['warn', t('Waiting')],
    stopped: ['bad', t('Needs an operator')], off: ['unknown', t('Not in the plan')] };
  const [level, text] = looks[night[step]] ?? ['warn', t('Not run')];
  const atS = night[`${step}_at_s`];
  return [h('span', { title: atS > 0 && localTime(atS * 1000).slice(0, 19) }, badge(level, text)),
    detail && night[`${step}_count`] > 0 && h('small', ' ', detail)];
}

/** @type {(night: Night, age: number) => any} */
function differences({ reconciled, differences: step, differences_count: open, carried_count: carried }, age) {
  return [open > 0 ? [badge('warn', count(open)), h('small', ' ', t('Days open: {0}', age))] : reconciled === 'done' ? '0' : NONE,
    carried > 0 && h('small', ' · ', t('Carried over: {0}', count(carried))),
    step === 'stopped' && [' ', badge('bad', t('Needs an operator'))]];
}
