// Refunds of an order in a period of book dates, from its timeline. A cancellation that gives money back is a refund too.

/** @typedef {Record<string, any>} Row */

/**
 * Money of an order, or of one of its payees, that has not gone back.
 * @type {(order: Row) => bigint}
 */
export const leftOf = order => BigInt(order.captured) - BigInt(order.refunded) - BigInt(order.disputed) - BigInt(order.charged_back);

/** @type {(events: Row[]) => bigint} */
const total = events => events.reduce((sum, one) => sum + BigInt(one.amount), 0n);

/**
 * Those that were done, and have not failed since. Only a cancellation that gives money back has a number. A seller's part of a cart
 * lacks the refunds of other sellers.
 * @type {(order: Row) => Row[]}
 */
function standing({ timeline, seller, refunded }) {
  /** @type {Row[]} */
  const refunds = [];
  for (const one of timeline.filter((/** @type {Row} */ each) => each.result === 'ok')) {
    const failed = refunds.findLastIndex(refund => one.kind === 'refund_failed'
      && (one.number ? refund.number === one.number : refund.kind === 'cancellation'));
    if (failed >= 0) refunds.splice(failed, 1);
    if (one.kind === 'refund' || (one.kind === 'cancellation' && one.number)) refunds.push(one);
  }
  return refunds.filter(one => !seller || (refunded > 0 && String(one.payee ?? seller) === seller));
}

/** @type {(order: Row, period: Row) => Row[]} */
export const refundsIn = (order, { from_date: from, to_date: to }) =>
  standing(order).filter(({ book_date: date }) => !(from || to) || (date && !(from > date) && !(to < date)));

/**
 * Whether an order has a refund in a period. One whose timeline lacks events of that time counts, if it has any refund.
 * @type {(order: Row, period: Row) => boolean}
 */
export const hasRefundIn = (order, period) => refundsIn(order, period).length > 0 || (order.refunded > 0 && lacksEvents(order, period));

/** @type {(order: Row, period: Row) => boolean} */
const lacksEvents = ({ events_omitted: omitted, timeline }, { from_date: from }) =>
  omitted > 0 && !(from > timeline.find((/** @type {Row} */ one) => one.book_date && !one.kind.startsWith('dispute'))?.book_date);

/**
 * Sum of the refunds in a period; null = the timeline does not tell it. The amount of a cancellation includes what it has freed,
 * so its refund is what the other refunds leave of the order's sum. So is a seller's share of a refund that does not name it.
 * @type {(order: Row, period: Row) => bigint | null}
 */
export function refundedIn(order, period) {
  const inside = refundsIn(order, period);
  const outside = standing(order).filter(one => !inside.includes(one));
  /** @type {(events: Row[]) => boolean} */
  const areRefunds = events => events.every(one => one.kind === 'refund' && (!order.seller || one.payee));
  if (areRefunds(inside)) return lacksEvents(order, period) ? null : total(inside);
  return areRefunds(outside) && !order.events_omitted ? BigInt(order.refunded) - total(outside) : null;
}
