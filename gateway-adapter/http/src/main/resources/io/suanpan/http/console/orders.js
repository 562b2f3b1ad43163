// Lists of orders. Records lead to numbers and scopes, and the ledger's own read of each order has its state.
import { isAccountId } from './account.js';
import { read, request, useOnce } from './api.js';
import { h } from './dom.js';
import {
  accountLink, accountName, badge, choice, empty, field, filters, heading, marked, note, orderLink, pager, panel, refreshButton, route,
  table, when,
} from './parts.js';
import { emptyList, lastRow, periodFault, periodFields } from './period.js';
import { hasRefundIn, refundedIn, refundsIn } from './refunds.js';
import { parentOf, readInBounds } from './story.js';
import { NONE, amount, money, t, time } from './text.js';
import { plain } from './typed.js';

/** A page ends after this many orders, or after the lookups or rows below. */
const ORDERS_A_PAGE = 25;
const MOST_LOOKUPS = 100;
const MOST_EMPTY_PAGES = 25;
const MOST_CHANNELS = 10;
const STATEMENT_ROWS = 1000;
/** The postings of one command are at most this far apart. */
const COMMAND_NS = 254n;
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
/**
 * Order as an account sees it. A seller of a cart has its own figures in place of the cart's.
 * @type {(order: Row, account: string) => Row}
 */
function partOf(order, account) {
  const own = order.payees.length > 1 && order.payees.find((/** @type {Row} */ payee) => String(payee.account) === account);
  return own ? { ...order, ...own, payee: own.account, seller: account } : order;
}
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
const attemptOf = async (record, hops = 3) => hops && record && parentOf(record) && !isAttempt(record)
  ? attemptOf(await readInBounds(`/v1/transfers/${parentOf(record)}`), hops - 1) : record;

/**
 * Record with the number of a posting's order; null = none is known. The fee of a later step does not lead back to the payment, but
 * another posting of its command does.
 * @type {(posting: Row) => Promise<Row | null>}
 */
export async function orderOf(posting) {
  const first = await attemptOf(posting);
  if (!first?.step || isAttempt(first)) return first;
  const [from, to] = [BigInt(first.timestamp) - COMMAND_NS, BigInt(first.timestamp) + COMMAND_NS];
  for (const account of [first.debit_account_id, first.credit_account_id]) {
    /** @type {Row[]} */
    const rows = (await readInBounds(`/v1/accounts/${account}/transfers`, { from, to, limit: 2n * COMMAND_NS }))?.transfers ?? [];
    const sequence = rows.find(row => row.id === first.id)?.sequence;
    for (const row of rows.filter(other => other.sequence === sequence && parentOf(other))) {
      const attempt = await attemptOf(row);
      if (attempt && isAttempt(attempt)) return attempt;
    }
  }
  return null;
}

/**
 * Wanted orders of records, each once. `rest` is the first record that was not looked at.
 * @type {(records: Row[], isWanted?: (order: Row) => boolean) => Promise<{orders: Row[], rest?: Row}>}
 */
async function loadOrders(records, isWanted = Boolean) {
  const [seen, orders] = [new Set(), /** @type {Row[]} */ ([])];
  for (const record of records) {
    const attempt = await attemptOf(record);
    if (attempt?.reference && (!attempt.id || isAttempt(attempt)) && !seen.has(keyOf(attempt))) {
      if (orders.length === ORDERS_A_PAGE || seen.size === MOST_LOOKUPS) return { orders, rest: record };
      seen.add(keyOf(attempt));
      const order = await loadOrder(attempt);
      if (order && isWanted(order)) orders.push(order);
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

/**
 * Orders that have a text as the number of a channel. The ledger needs the channel's account, so this tries the one that the clerk
 * has given, those that have had an order for this browser before, and the hot accounts.
 * @type {(node: any, text: string, given: string) => Promise<Row[]>}
 */
export async function findByChannel(node, text, given) {
  /** @type {string[]} */
  const known = localStorage.channels?.split(' ') ?? [];
  /** @type {{accounts?: Row[]}} */
  const { accounts: hot = [] } = node.mayAudit ? await request('/v1/hot-accounts').catch(() => ({})) : {};
  const channels = new Set([given, ...known, ...hot.slice(0, MOST_CHANNELS).map(account => String(account.id))].filter(isAccountId));
  const found = [];
  for (const channel of channels) {
    const page = await readInBounds('/v1/orders', { channel, channel_number: text })
      .catch(error => error.status === 400 ? null : Promise.reject(error)); // the text can be no such number
    if (page?.orders[0]?.state) {
      found.push(page.orders[0]);
      known.unshift(channel);
      localStorage.channels = [...new Set(known)].slice(0, MOST_CHANNELS).join(' ');
    }
  }
  return found;
}

/** @type {(node: {key: {bounds?: string}}) => string[] | undefined} */
const scopesOf = node =>
  node.key.bounds?.match(/scopes=(\S+)/)?.[1].split(',').map(scope => decodeURIComponent(scope.replaceAll('+', ' ')));

/**
 * Whether the node lists these orders of all accounts from its index of disputes.
 * @type {(place: Row) => boolean}
 */
const isIndexed = ({ state, by, from_date: from, to_date: to }) => ['disputed', 'charged_back'].includes(state) && !(by || from || to);

/** @type {(node: {key: {bounds?: string}}) => boolean} */
const mayReadStatements = node => !/(^| )(scopes|codes)=/.test(node.key.bounds ?? '');

/**
 * Page of the node's own list. One of its pages can be empty, so this reads on for a while.
 * @type {(account: string, place: Row, isWanted?: (order: Row) => boolean) => Promise<Row>}
 */
async function readList(account, { state, from_date: from, to_date: to, next }, isWanted = Boolean) {
  let page = { orders: [], next };
  for (let i = 0; i < MOST_EMPTY_PAGES && !page.orders.length && (i === 0 || page.next); i++) {
    page = await read('/v1/orders',
      { account_id: account, state, own: true, from_date: from, to_date: to, limit: ORDERS_A_PAGE, next: page.next }) ?? { orders: [] };
    page.orders = page.orders.filter(isWanted);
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
  const lists = next ? [] : await Promise.all(['disputed', 'charged_back'].map(state => readList(account, { state }).catch(unlisted)));
  const listed = lists.flatMap(list => list.found);
  if (!mayReadStatements(node)) return { found: listed, isCut: lists.some(list => list.next) };
  const page = await read(`/v1/accounts/${account}/transfers`, { reversed: true, limit: STATEMENT_ROWS, to: next });
  /** @type {Row[]} */
  const rows = page?.transfers ?? [];
  const { orders: found, rest } = await loadOrders(rows.filter(row => row.step === 'dispute'));
  return { found: [...new Map([...found, ...listed].map(one => [one.id, one])).values()],
    untilNs: rest?.timestamp ?? (page?.next && BigInt(rows.at(-1)?.timestamp) - 1n), isCut: page?.truncated_at };
}

/**
 * Orders of all accounts, or declined ones. The node searches the dates, and this reads on until it has a wanted order.
 * @type {(account: string, place: Row, isWanted: (order: Row) => boolean) => Promise<Row>}
 */
async function readAttempts(account, { state, from_date: from, to_date: to, next }, isWanted) {
  const [, , kind, fits = Boolean] = STATES[state] ?? [];
  /** @type {Row} */
  let list = { found: [], untilNs: next };
  for (let i = 0; i < MOST_EMPTY_PAGES && !list.found.length && !list.lacksNumbers && (i === 0 || list.untilNs); i++) {
    const page = await read('/v1/attempts', { account_id: account, kind, from_date: from, to_date: to, to: list.untilNs });
    const { orders: found, rest } = await loadOrders(page.attempts.filter(fits), isWanted);
    const isNew = (/** @type {Row} */ one) => !list.untilNs || BigInt(lastAttempt(one)?.timestamp ?? 0) <= BigInt(list.untilNs);
    list = { found: found.filter(one => isNew(one) && !(to && lastAttempt(one)?.book_date > to)),
      untilNs: rest?.timestamp ?? page.next, lacksNumbers: page.attempts.some((/** @type {Row} */ one) => !one.reference) };
  }
  return list;
}

/**
 * Orders of the refunds in the statement of an account, by the time of their newest refund in the period.
 * @type {(account: string, place: Row, isWanted: (order: Row) => boolean) => Promise<Row>}
 */
async function readRefunds(account, place, isWanted) {
  const last = !place.next && await lastRow(account, place.to_date);
  /** @type {Row} */
  let list = { found: [], untilNs: last ? last.row?.timestamp : place.next, isCut: last && last.isUnsure };
  // The only payer or payee has each refund in its statement, so an earlier page has shown an order with a newer one.
  const isNew = (/** @type {Row} */ one) => !place.next
    || ![one.payers, one.payees].some(side => side.length === 1 && String(side[0].account) === account)
    || refundsIn(one, place).every(refund => BigInt(refund.timestamp) <= BigInt(place.next));
  for (let i = 0; i < MOST_EMPTY_PAGES && !list.found.length && list.untilNs; i++) {
    const page = await read(`/v1/accounts/${account}/transfers`, { reversed: true, limit: STATEMENT_ROWS, to: list.untilNs });
    /** @type {Row[]} */
    const rows = page.transfers.filter((/** @type {Row} */ row) => !place.from_date || row.book_date >= place.from_date);
    // The postings of one command stay on one page.
    const cut = rows.length === STATEMENT_ROWS ? rows.find(row => row.sequence === rows.at(-1)?.sequence) : undefined;
    const { orders: found, rest } = await loadOrders(rows.filter(row => row.sequence !== cut?.sequence
      && ['refund', 'reverse', 'cancellation'].includes(row.step ?? row.kind)), one => isWanted(one) && isNew(one));
    list = { found, untilNs: (rest ?? cut)?.timestamp, isCut: list.isCut || (rows.length === page.transfers.length && page.truncated_at) };
  }
  return list;
}

/**
 * The node knows orders by the date of their payment. So a search for refunds without a statement reads all older orders too.
 * @type {(node: any, account: string, place: Row) => Promise<Row>}
 */
function readOrders(node, account, place) {
  const { state, by } = place;
  const isWanted = (/** @type {Row} */ one) => (!state || one.state === state) && (by !== 'refund' || hasRefundIn(partOf(one, account), place));
  if (by !== 'refund') return ((account && state !== 'declined') || isIndexed(place) ? readList : readAttempts)(account, place, isWanted);
  if (!account) return readAttempts(account, { ...place, from_date: '', state: 'refunded' }, isWanted);
  return mayReadStatements(node) ? readRefunds(account, place, isWanted) : readList(account, { ...place, from_date: '' }, isWanted);
}

/**
 * Page of a list. The parameter `cursor` of the address has its place.
 * @type {(node: any, account: string, place: Row, cursor: string) => (page: Row) => any[]}
 */
const pageView = (node, account, place, cursor) => page => [
  page.found.length ? orderTable(page.found.map((/** @type {Row} */ one) => partOf(one, account)), place.by === 'refund' ? place : undefined)
    : emptyList(node, account, place, page.untilNs || page.next ? t('None so far. The next page searches on.') : t('None was found.')),
  place.by !== 'refund' && (place.from_date || place.to_date) && ['partly_refunded', 'refunded', 'cancelled'].includes(place.state)
    && note(t('These dates are those of the payments. To find what was refunded on them, choose the dates of refunds.')),
  page.found.some((/** @type {Row} */ one) => partOf(one, account).seller)
    && note(t('Of a cart, the amounts are those of this account. The state is that of the whole cart.')),
  page.untilNs && note(t('Searched back to {0}.', time(page.untilNs).slice(0, 19))),
  page.lacksNumbers && !page.found.length && note(marked('warn', t('Lists need the order numbers in the history of the node.'))),
  page.isCut && note(marked('warn', t('Older orders may be missing here.'))),
  pager(cursor, page.untilNs ?? page.next)];

/** @type {(node: any, account: string) => any} */
export function disputeList(node, account) {
  const { disputes: next } = /** @type {Row} */ (route());
  return when(useOnce(`disputes ${account} ${next}`, () => readDisputes(node, account, { next })), pageView(node, account, {}, 'disputes'));
}

/** @type {(node: any, account: string, place: Row) => any} */
function orderList(node, account, place) {
  if (account && !isAccountId(account)) return empty(marked('warn', t('There is no account {0}.', account)));
  if (!(account && (place.state !== 'declined' || place.by === 'refund')) && !isIndexed(place) && !node.mayAudit) {
    return empty(t('Without the role audit, a key lists only the orders of an account, and disputes without dates.'));
  }
  return periodFault(node, place) || when(useOnce(`orders ${account} ${JSON.stringify(place)}`, () => readOrders(node, account, place)),
    pageView(node, account, place, 'next'));
}

/** @type {(one: Row, period: Row) => any} */
function refundCell(one, period) {
  const minor = refundedIn(one, period);
  return minor === null ? t('Unknown') : h('b', amount(minor, one.ledger));
}

/**
 * With the period of a search for refunds, the table has the refunds of that period.
 * @type {(found: Row[], period?: Row) => any}
 */
export const orderTable = (found, period) => table(t('Orders'), found, [
  [t('Order'), ({ number, scope }) => orderLink(number, scope)],
  found.some(one => one.scope) && [t('Scope'), one => h('bdi', one.scope)],
  [t('Amount'), one => one.amount ? h('b', money(one.amount, one.ledger)) : NONE, 'number'],
  [t('State'), one => [orderState(one), one.seller && h('small', ' ', t('Cart of {0} payees', one.payees.length))]],
  found.some(one => one.seller) && [t('Keeps'), one => amount(one.kept, one.ledger), 'number'],
  [t('Refunded'), one => one.refunded ? amount(one.refunded, one.ledger) : NONE, 'number'],
  period !== undefined && [t('Of it in these dates'), one => refundCell(one, period), 'number'],
  period !== undefined && [t('Refunded on'),
    one => [...new Set(refundsIn(one, period).map(refund => refund.book_date ?? NONE))].join(', ')],
  found.some(one => one.disputed || one.charged_back)
    && [t('Disputes'), one => amount(BigInt(one.disputed) + BigInt(one.charged_back), one.ledger), 'number'],
  [t('Payer'), one => one.payer ? accountLink(one.payer) : NONE],
  [t('Payee'), one => one.payee ? [accountLink(one.payee, 'merchant'),
    !one.seller && one.payees.length > 1 && h('small', ' ', t('and {0} more', one.payees.length - 1))] : NONE],
  [t('Book date'), one => dateOf(one) ?? NONE]]);

/** @type {(node: any, route: Row) => any[]} */
export function orders(node, { account: typed = '', state = '', by = '', from_date: from, to_date: to, next }) {
  const account = plain(typed);
  const place = { state: Object.hasOwn(STATES, state) ? state : '', by, from_date: from, to_date: to, next };
  const form = filters([typed, state, by, from, to],
    field(t('Account'), { name: 'account', value: typed, inputmode: 'numeric' }),
    choice(t('State'), 'state', state, [['', t('All')], ...Object.entries(STATES).map(([name, [, title]]) => [name, title])]),
    choice(t('Dates of'), 'by', by, [['', t('payments')], ['refund', t('refunds, also in part')]]), periodFields(place));
  return [heading([t('Orders'), isAccountId(account) && accountName(account)], refreshButton()),
    panel(t('Newest first'), form, orderList(node, account, place))];
}
