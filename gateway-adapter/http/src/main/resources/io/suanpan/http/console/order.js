// Page of an order: state, amounts, parties, the payout to each payee, and the timeline.
import { cancelOrder, refund } from './actions.js';
import { useOnce } from './api.js';
import { h } from './dom.js';
import { cycleOf, paydayOf, payoutState, reserveOf } from './merchant.js';
import { bookDate } from './node.js';
import { loadOrder, orderState } from './orders.js';
import {
  accountLink, badge, facts, filter, heading, href, marked, none, note, panel, payoutLink, refreshButton, table, tiles, when,
} from './parts.js';
import { leftOf } from './refunds.js';
import { dayOf, loadWay } from './settlement.js';
import { readInBounds } from './story.js';
import { reasonOf, term } from './terms.js';
import { NONE, amount, money, t, time } from './text.js';

const SETBACKS = ['dispute', 'dispute_lost', 'expiry', 'authorization_failed', 'refund_failed', 'capture_failed', 'reversal'];
/** Events that commands with ids can have made too. */
const SALES = ['payment', 'authorization', 'capture', 'expiry'];

/** @typedef {Record<string, any>} Row */
/** @typedef {Row & {number: string, scope: string, ledger: number, reserved: number,
 *   payers: Row[], payees: Row[], timeline: Row[]}} Order */

/** @type {(node: any, route: Row) => any[]} */
export const order = (node, { number = '', scope }) => [
  heading(h('bdi', number || t('Order')), refreshButton()),
  when(useOnce(`order ${scope}\n${number}`, () => loadOrder({ reference: number, scope })), found => found
    ? orderView(node, found) : panel(t('Nothing found'), filter(t('Scope'), { name: 'scope', value: scope }),
      none(node, t('This scope has no such order.')))),
];

/** @type {(node: any, found: Order) => any[]} */
export const orderView = (node, found) => [
  h('h2.sum', found.amount > 0 && money(found.amount, found.ledger), orderState(found)),
  found.reason && h('p.effect.bad', h('b', term(found.reason)), ' ', h('code', found.reason)),
  (found.captured > 0 || found.reserved > 0) && figures(found), details(node, found), isCart(found) && sellers(found),
  found.captured > 0 && payout(node, found),
  panel(t('Timeline'), found.id && h('a', { href: href({ page: 'search', q: found.id, postings: 1 }) }, t('Postings')),
    found.events_omitted && note(marked('warn', t('Older events that are not shown: {0}', found.events_omitted))),
    h('ol.steps', found.timeline.map(one => event(one, found.ledger)))),
];

/** @type {(found: Order) => boolean} */
const isCart = ({ payees }) => payees.length > 1 || payees.some(payee => payee.rule);

/**
 * Names and titles of the amounts that an order shows. Each payee has the same.
 * @type {(found: Order, titleOfKept: string) => [string, string][]}
 */
function figuresOf(found, titleOfKept) {
  const usual = { captured: t('Paid'), fee: t('Fees'), refunded: t('Refunded'), kept: titleOfKept };
  const rare = { fee_refunded: t('Fees given back'), reserved: t('Authorized'), disputed: t('Disputed'),
    charged_back: t('Charged back') };
  return [...Object.entries(usual), ...Object.entries(rare).filter(([name]) => found[name] > 0)];
}

/** @type {(found: Order) => any} */
const figures = found => tiles(figuresOf(found, found.payees.length > 1 ? t('All payees keep') : t('The merchant keeps'))
  .map(([name, title]) => [title, amount(found[name], found.ledger)]));

/** @type {(owner: Row) => any} */
const ruleOf = ({ rule, rule_version: version }) => rule && [h('bdi', rule), h('small', ' ', t('version {0}', version))];

/**
 * A payee without its own rule has that of the order.
 * @type {(found: Order) => any}
 */
function sellers(found) {
  /** @type {(figure: [string, string]) => [string, (payee: Row) => any, string]} */
  const column = ([name, title]) => [title, payee => amount(payee[name], found.ledger), 'number'];
  return panel(t('Payees'), null, table(t('Payees'), found.payees, [
    [t('Payee'), payee => accountLink(payee.account, 'merchant')],
    [t('Fee rule'), payee => ruleOf(payee) ?? ruleOf(found) ?? NONE],
    column(['amount', t('Amount')]), ...figuresOf(found, t('Keeps')).map(column)]));
}

/**
 * Calls do not change a number that a command with an id has paid, unless an earlier call has done so.
 * @type {(found: Order) => Promise<boolean>}
 */
async function needsIds({ scope, id, timeline }) {
  const record = !scope && id && timeline.every(one => SALES.includes(one.kind)) && await readInBounds(`/v1/transfers/${id}`);
  return Boolean(record?.kind) && !record.step;
}

/** @type {(node: any, found: Order) => any} */
function details(node, found) {
  const { number, scope, payers, payees, ledger, rule, metadata } = found;
  const { data: isOfIds, error } = useOnce(`ids ${found.id}`, () => needsIds(found));
  const actions = isOfIds ? h('small', term('order_needs_ids')) : (isOfIds === false || error) && [leftOf(found) > 0 && refund(node, found),
    ['authorized', 'paid', 'partly_refunded'].includes(found.state) && cancelOrder(node, found)];
  /** @type {(title: string, parties: Row[], page: string) => any[]} */
  const side = (title, parties, page) => parties.map(party =>
    [title, [accountLink(party.account, page), parties.length > 1 && ` · ${money(party.amount, ledger)}`]]);
  return panel(t('Details'), actions, facts([
    [t('Order'), h('bdi', number)], scope && [t('Scope'), h('bdi', scope)],
    ...side(t('Payer'), payers, 'account'), ...side(t('Payee'), isCart(found) ? [] : payees, 'merchant'),
    rule && [t('Fee rule'), ruleOf(found)],
    ...Object.entries(metadata).map(pair => pair.map(text => h('bdi', text)))]));
}

/**
 * The captures of one book date are settled together.
 * @type {(found: Order, today: number) => Promise<Row[]>}
 */
async function loadWays({ payers, payees, timeline, number, scope }, today) {
  const paid = new Map(timeline.filter(one => one.result === 'ok' && ['payment', 'capture'].includes(one.kind))
    .map(one => [one.book_date, one]));
  const events = paid.size ? [...paid.values()] : [{}];
  const ways = await Promise.all(payees.flatMap(({ account }) => events.map(one => loadWay(account, one, today, { number, scope, payers }))));
  return [...new Map(ways.flat().map(row => [`${row.account} ${row.book_date} ${row.payday}`, row])).values()];
}

/**
 * A cancelled order has no payday, unless a payout had it before.
 * @type {(node: any, found: Order) => any}
 */
const payout = (node, found) => panel(t('When does the merchant get it?'), null,
  leftOf(found) <= 0 && h('p', marked('warn', t('All of it has gone back to the payer, and is deducted from the payouts.'))),
  when(useOnce(`way ${found.id} ${found.captured}`, () => loadWays(found, dayOf(bookDate(node) ?? ''))),
    (/** @type {Row[]} */ rows) => ways(rows.filter(row => found.state !== 'cancelled' || row.ns < BigInt(found.timeline.at(-1)?.timestamp ?? 0))
      .map(row => row.state === 'unknown' && node.key.bounds ? { ...row, state: 'hidden' } : row))));

/** @type {(payout: Row) => boolean} */
const isPartlyExplained = ({ state, lines, withheld_for: claims }) => state !== 'withheld' && lines?.withheld
  && claims.reduce((/** @type {bigint} */ rest, /** @type {Row} */ claim) => rest + BigInt(claim.amount), BigInt(lines.withheld)) < 0;

/** @type {(rows: Row[]) => any[]} */
const ways = rows => !rows.length ? [note(t('Never: the order is cancelled.'))] : [
  table(t('Payouts'), rows, [
    [t('Merchant'), row => [accountLink(row.account, 'merchant'), row.terms && h('small', ' ', cycleOf(row.terms))]],
    [t('Payday'), row => h('b', paydayOf(row))],
    [t('State'), payoutState],
    [t('Payout'), row => row.number ? payoutLink(row) : NONE],
    [t('Whole payout'), row => row.amount ? money(row.amount, row.ledger) : NONE, 'number']]),
  rows.some(row => !['unknown', 'hidden'].includes(row.state))
    && note(t('A payout has all that is confirmed and due. Refunds and disputes lower the next payout.')),
  rows.some(row => row.state === 'expected') && note(t('A sale is paid only if the channel’s bill confirms it.')),
  rows.some(isPartlyExplained) && note(t('A payout has withheld more than it lists. That can include this order.')),
  [...new Map(rows.map(row => [row.account, row.terms]))].map(([account, terms]) => terms?.reservePercent > 0
    && note(t('The reserve of {0} keeps {1}.', account, reserveOf(terms))))];

/** @type {(one: Row, ledger: number) => any} */
function event({ kind, result, number, attempt, amount: minor, fee, timestamp, book_date: date, ...more }, ledger) {
  const level = result !== 'ok' ? 'bad' : SETBACKS.includes(kind) ? 'warn' : 'ok';
  return h(`li.${level}`,
    h('div.head', h('h3', term(kind), ' ', minor > 0 && money(minor, ledger), result !== 'ok' && badge(level, t('Declined'))),
      h('small', time(timestamp))),
    result !== 'ok' && h('p.effect', h('b', reasonOf(kind, result)), ' ', h('code', result)),
    note([number && h('bdi', number), attempt > 1 && t('Attempt {0}', attempt), fee && `${t('Fees')} ${money(fee, ledger)}`,
      more.payer && [t('Payer'), ' ', accountLink(more.payer)], more.payee && [t('Payee'), ' ', accountLink(more.payee)],
      more.round > 1 && t('Round {0}', more.round), more.fee_returned && t('Fees given back'), more.by_channel && t('Taken by the channel'),
      more.channel && [t('Channel’s number'), ' ', h('bdi', more.channel_number), ' (', accountLink(more.channel), ')'],
      ...Object.entries(more.metadata ?? {}).map(pair => h('bdi', pair.join(': '))),
      date && `${t('Book date')} ${date}`].filter(Boolean).map((part, i) => [i > 0 && ' · ', part])));
}
