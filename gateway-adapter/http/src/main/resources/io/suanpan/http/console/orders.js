// Lists of orders. Records lead to numbers and scopes, and the ledger's own read of each order has its state.
import { isAccountId } from './account.js';
import { read, request, useOnce } from './api.js';
import { h } from './dom.js';
import {
  accountLink, accountName, badge, empty, field, go, heading, href, marked, none, note, onValues, pager, panel, refreshButton,
  route, table, when,
} from './parts.js';
import { parentOf, readInBounds } from './story.js';
import { NONE, amount, money, t, time } from './text.js';

/** A page ends after this many orders, or after the lookups or rows below. */
const ORDERS_A_PAGE = 25;
const MOST_LOOKUPS = 100;
const MOST_EMPTY_PAGES = 25;
const STATEMENT_ROWS = 1000;
const OPENINGS = ['payment', 'authorization'];
const DERIVED_ID = /^.{13}-8/;

/** @typedef {Record<string, any>} Row */

/** @type {(attempt: Row) => boolean} */
const isEventful = attempt => attempt.status || attempt.refunded;
/**
 * Level and name of each state, the kind of attempts that the node lists for it, and a test that they must pass.
 * @type {Record<string, [string, string, string, (attempt: Row) => boolean]>}
 */
const STATES = {
  paid: ['ok', t('Paid'), 'any', attempt => !attempt.declined],
  authorized: ['warn', t('Authorized'), 'eventful', attempt => attempt.status === 'held'],
  partly_refunded: ['warn', t('Partly refunded'), 'eventful', isEventful],
  refunded: ['unknown', t('Refunded'), 'eventful', isEventful],
  disputed: ['bad', t('Disputed'), 'eventful', isEventful],
  charged_back: ['bad', t('Charged back'), 'eventful', isEventful],
  cancelled: ['unknown', t('Cancelled'), 'eventful', isEventful],
  expired: ['unknown', t('Expired'), 'eventful', attempt => attempt.status],
  declined: ['bad', t('Declined'), 'declined', attempt => attempt.declined],
};

/** @type {(order: Row) => any} */
export const orderState = ({ state }) => badge(STATES[state][0], STATES[state][1]);
/** @type {(record: Row) => boolean} */
const isAttempt = ({ step, kind, id }) => step ? OPENINGS.includes(step)
  : ['transfer', 'hold', 'capture'].includes(kind) && DERIVED_ID.test(id);
/** @type {(order: Row) => Row | undefined} */
const lastAttempt = ({ timeline }) => timeline.findLast((/** @type {Row} */ one) => OPENINGS.includes(one.kind));
/** @type {(order: Row) => string} */
const dateOf = order => (lastAttempt(order) ?? order.timeline[0])?.book_date;
/** @type {(attempt: Row) => string} */
const keyOf = ({ reference, scope }) => `${scope ?? ''}\n${reference}`;

/**
 * Null = there is no such order, the key does not see it, or the rules have no orders.
 * @type {(attempt: Row) => Promise<Row | null>}
 */
export async function loadOrder({ reference: number, scope }) {
  const answer = /^\.\.?$/.test(number) // a browser removes such a segment from a path
    ? request('/v1/commands', /** @type {any} */ ({ method: 'POST', body: { op: 'lookup_order', number, scope: scope || undefined } }))
    : readInBounds(`/v1/orders/${encodeURIComponent(number)}`, { scope });
  const order = await answer.catch(error => error.status === 400 ? null : Promise.reject(error));
  return order?.state ? order : null;
}

/**
 * Follows a record back to the payment or authorization. A reversal and its tombstone name each other.
 * @type {(record: Row | null, hops?: number) => Promise<Row | null>}
 */
export const attemptOf = async (record, hops = 3) => hops && record && parentOf(record) && !isAttempt(record)
  ? attemptOf(await readInBounds(`/v1/transfers/${parentOf(record)}`), hops - 1) : record;

/**
 * Orders of records, each once. `rest` is the first record that was not looked at.
 * @type {(records: Row[], state?: string) => Promise<{orders: Row[], rest?: Row}>}
 */
export async function loadOrders(records, state) {
  const [seen, orders] = [new Set(), /** @type {Row[]} */ ([])];
  for (const record of records) {
    const attempt = await attemptOf(record);
    if (attempt?.reference && (!attempt.id || isAttempt(attempt)) && !seen.has(keyOf(attempt))) {
      if (orders.length === ORDERS_A_PAGE || seen.size === MOST_LOOKUPS) return { orders, rest: record };
      seen.add(keyOf(attempt));
      const order = await loadOrder(attempt);
      if (order && (!state || order.state === state)) orders.push(order);
    }
  }
  return { orders };
}

/**
 * Orders of the records that a search has found. A key with scopes finds no records, so its scopes are asked.
 * @type {(node: any, text: string, records: Row[]) => Promise<{orders: Row[], rest?: Row}>}
 */
export const findOrders = (node, text, records) =>
  loadOrders([...(scopesOf(node) ?? ['']).map(scope => ({ reference: text, scope })), ...records]);

/** @type {(node: {key: {bounds?: string}}) => string[] | undefined} */
const scopesOf = node =>
  node.key.bounds?.match(/scopes=(\S+)/)?.[1].split(',').map(scope => decodeURIComponent(scope.replaceAll('+', ' ')));

/**
 * Page of the node's own list. One of its pages can be empty, so this reads on for a while.
 * @type {(account: string, state: string, place: Row) => Promise<Row>}
 */
async function readList(account, state, { from_date: from, to_date: to, next }) {
  let page = { orders: [], next };
  for (let i = 0; i < MOST_EMPTY_PAGES && !page.orders.length && (i === 0 || page.next); i++) {
    page = await read('/v1/orders',
      { account_id: account, state, own: true, from_date: from, to_date: to, limit: ORDERS_A_PAGE, next: page.next }) ?? { orders: [] };
  }
  return { found: page.orders, next: page.next };
}

/**
 * Orders whose dispute is open or lost, and those with any dispute in a page of the statement, if the key may read that.
 * @type {(node: any, account: string, place: Row) => Promise<Row>}
 */
async function readDisputes(node, account, { next }) {
  const unlisted = (/** @type {any} */ error) => error.status === 400 ? { found: [] } : Promise.reject(error); // the node has no history
  /** @type {Row[]} */
  const lists = next ? [] : await Promise.all(['disputed', 'charged_back'].map(state => readList(account, state, {}).catch(unlisted)));
  const listed = lists.flatMap(list => list.found);
  if (/(^| )(scopes|codes)=/.test(node.key.bounds)) return { found: listed, isCut: lists.some(list => list.next) };
  const page = await read(`/v1/accounts/${account}/transfers`, { reversed: true, limit: STATEMENT_ROWS, to: next });
  /** @type {Row[]} */
  const rows = page?.transfers ?? [];
  const { orders: found, rest } = await loadOrders(rows.filter(row => row.step === 'dispute'));
  return { found: [...new Map([...found, ...listed].map(one => [one.id, one])).values()],
    untilNs: rest?.timestamp ?? (page?.next && BigInt(rows.at(-1)?.timestamp) - 1n), isCut: page?.truncated_at };
}

/**
 * Orders of all accounts, or declined ones. The node searches the dates, and this reads on until it has an order in the state.
 * @type {(account: string, state: string, place: Row) => Promise<Row>}
 */
async function readAttempts(account, state, { from_date: from, to_date: to, next }) {
  const [, , kind, fits = Boolean] = STATES[state] ?? [];
  /** @type {Row} */
  let list = { found: [], untilNs: next };
  for (let i = 0; i < MOST_EMPTY_PAGES && !list.found.length && !list.lacksNumbers && (i === 0 || list.untilNs); i++) {
    const page = await read('/v1/attempts', { account_id: account, kind, from_date: from, to_date: to, to: list.untilNs });
    const { orders: found, rest } = await loadOrders(page.attempts.filter(fits), state);
    const isNew = (/** @type {Row} */ one) => !list.untilNs || BigInt(lastAttempt(one)?.timestamp ?? 0) <= BigInt(list.untilNs);
    list = { found: found.filter(one => isNew(one) && !(to && lastAttempt(one)?.book_date > to)),
      untilNs: rest?.timestamp ?? page.next, lacksNumbers: page.attempts.some((/** @type {Row} */ one) => !one.reference) };
  }
  return list;
}

/**
 * Newest orders of an account, or of all. The state can be empty, or 'disputes' for orders that have had one.
 * @type {(node: any, account: string, state: string) => any}
 */
export function orderList(node, account, state) {
  const place = /** @type {Row} */ (route());
  const isListed = account && state !== 'declined';
  if (!isListed && !node.mayAudit) {
    return empty(t('Without the role audit, a key lists only the orders in the statement of an account.'));
  }
  const load = () => state === 'disputes' ? readDisputes(node, account, place) : (isListed ? readList : readAttempts)(account, state, place);
  return when(useOnce(`orders ${account} ${state} ${place.from_date} ${place.to_date} ${place.next}`, load), page => [
    page.found.length ? orderTable(page.found) : none(node, page.untilNs || page.next ? t('None so far. The next page searches on.') : t('None was found.')),
    page.untilNs && note(t('Searched back to {0}.', time(page.untilNs).slice(0, 19))),
    page.lacksNumbers && !page.found.length && note(marked('warn', t('Lists need the order numbers in the history of the node.'))),
    page.isCut && note(marked('warn', t('Older orders may be missing here.'))),
    pager('next', page.untilNs ?? page.next)]);
}

/** @type {(found: Row[]) => any} */
export const orderTable = found => table(t('Orders'), found, [
  [t('Order'), ({ number, scope }) => h('a.reference', { href: href({ page: 'order', number, scope }) }, h('bdi', number))],
  found.some(one => one.scope) && [t('Scope'), one => h('bdi', one.scope)],
  [t('Amount'), one => one.amount ? h('b', money(one.amount, one.ledger)) : NONE, 'number'],
  [t('State'), orderState],
  [t('Refunded'), one => one.refunded ? amount(one.refunded, one.ledger) : NONE, 'number'],
  found.some(one => one.disputed || one.charged_back)
    && [t('Disputes'), one => amount(BigInt(one.disputed) + BigInt(one.charged_back), one.ledger), 'number'],
  [t('Payer'), one => one.payer ? accountLink(one.payer) : NONE],
  [t('Payee'), one => one.payee ? accountLink(one.payee, 'merchant') : NONE],
  [t('Book date'), one => dateOf(one) ?? NONE]]);

/** @type {(node: any, route: Row) => any[]} */
export function orders(node, { account = '', state = '', from_date: from, to_date: to }) {
  const options = [['', t('All')], ...Object.entries(STATES).map(([name, [, title]]) => [name, title])];
  const form = h('form.tools',
    { 'data-key': `${account} ${state} ${from} ${to}`,
      onsubmit: onValues((/** @type {Row} */ values) => go({ ...values, next: null })) },
    field(t('Account'), { name: 'account', value: account, pattern: '[1-9][0-9]*', inputmode: 'numeric' }),
    h('label', t('State'), h('select', { name: 'state' },
      options.map(([value, title]) => h('option', { value, selected: value === state }, title)))),
    field(t('From date'), { type: 'date', name: 'from_date', value: from }),
    field(t('To date'), { type: 'date', name: 'to_date', value: to }),
    h('button', t('Show')));
  return [heading([t('Orders'), isAccountId(account) && accountName(account)], refreshButton()),
    panel(t('Newest first'), form, account && !isAccountId(account) ? empty(t('There is no such account.'))
      : orderList(node, account, Object.hasOwn(STATES, state) ? state : ''))];
}
