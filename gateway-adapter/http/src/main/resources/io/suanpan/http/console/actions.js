// Actions of operators. Each shows what it will do, and asks once.
import { command, declined, request } from './api.js';
import { ask } from './dialog.js';
import { h } from './dom.js';
import { namesOf, payoutOf } from './names.js';
import { bookDate } from './node.js';
import { button } from './parts.js';
import { leftOf } from './refunds.js';
import { explain, refundable } from './refusals.js';
import { amount, localTime, money, t } from './text.js';
import { readAmount, readCount, readName } from './typed.js';

/** Button for operators only. The plan is made at the click, so that later updates cannot change what is confirmed. */
const action = (node, title, plan) =>
  node.mayOperate && button(title, () => ask(node.key, title, plan()), { disabled: !node.isLive });

/** Button for keys that may change orders. */
const onOrder = (node, title, plan) => action({ ...node, mayOperate: node.mayTransact }, title, plan);

const input = (label, name, value, read, attributes) =>
  ({ label, read, control: h('input', { name, value, autocomplete: 'off', ...attributes }) });
const amountField = (label, minor, ledger, read = readAmount) =>
  input(label, 'amount', amount(minor, ledger).replaceAll(',', ''), text => read(text, ledger), { inputmode: 'decimal' });

const SIDES = { both: t('debits and credits'), debit: t('debits'), credit: t('credits') };
const sideField = () => ({ label: t('Side'),
  control: h('select', { name: 'side' }, Object.entries(SIDES).map(([value, text]) => h('option', { value }, text))) });

export const freeze = (node, { id }) => action(node, t('Freeze'), () => ({
  fields: [sideField()],
  effect: ({ side }) => t('Account {0} will decline new {1}. Open holds can still be captured.', id, SIDES[side]),
  run: ({ side }) => command({ op: 'freeze', account_id: id, side }),
}));

export const unfreeze = (node, { id }) => action(node, t('Unfreeze'), () => ({
  fields: [sideField()],
  effect: ({ side }) => t('Account {0} will accept {1} again.', id, SIDES[side]),
  run: ({ side }) => command({ op: 'unfreeze', account_id: id, side }),
}));

export const setLimit = (node, { id, ledger, credit_limit }) => action(node, t('Change credit limit'), () => ({
  fields: [amountField(t('Credit limit'), credit_limit, ledger)],
  effect: values => t('The credit limit of account {0} will change from {1} to {2} ({3} in the smallest unit).', id,
    money(credit_limit, ledger), money(values.amount, ledger), values.amount),
  run: values => command({ op: 'set_limit', account_id: id, credit_limit: values.amount }),
}));

export const setDailyLimits = (node, { id, ledger }, limits) => action(node, t('Change daily limits'), () => ({
  fields: [amountField(t('Amount a day (0 = no limit)'), limits.max_debit_amount, ledger),
    input(t('Debits a day (0 = no limit)'), 'count', limits.max_debit_count, readCount, { inputmode: 'numeric' })],
  effect: values => t('Account {0} will have these limits in each book date. Amount: {1}. Number of debits: {2}.', id,
    values.amount > 0 ? money(values.amount, ledger) : t('no limit'), BigInt(values.count) || t('no limit')),
  run: values => command({ op: 'set_velocity', account_id: id, max_debit_amount: values.amount, max_debit_count: values.count }),
}));

/** Both texts are one chain, so the ledger takes both or neither. The button waits for the present texts, which it would erase. */
export const setName = (node, id) => 'name' in namesOf(id) && action(node, t('Change name'), () => ({
  fields: [input(t('Name'), 'name', namesOf(id).name, readName), input(t('Owner'), 'owner', namesOf(id).owner, readName)],
  effect: ({ name, owner }) => t('Account {0} will have these texts. Name: {1}. Owner: {2}.', id,
    name || t('not set'), owner || t('not set')),
  run: ({ name, owner }) => command([{ op: 'set_name', account_id: id, name, flags: ['linked'] },
    { op: 'set_name', account_id: id, owner }]),
  isOfKey: false,
}));

/** UUID of version 7 with the node's time, as decimal digits. */
function newId(node) {
  const [high, low] = crypto.getRandomValues(new BigUint64Array(2));
  return String(BigInt(Math.floor(node.nowS * 1000)) << 80n | 7n << 76n | high >> 52n << 64n | 1n << 63n | low >> 2n);
}

/** Refusal after which the dialog shows the present amounts, and asks again. */
const changed = () => Object.assign(new Error(t('The amounts have changed. Read them again before you confirm.')), { status: 200 });

/** Only calls on its order change the hold of an order. */
export const release = (node, hold) => !hold.step && action(node, t('Release'), () => {
  // With the amount, the ledger declines if the hold has changed since the operator saw it. The id is the same for each attempt.
  const call = { op: 'release', id: newId(node), hold_id: hold.id, amount: hold.remaining, reference: `console:${node.key.name}` };
  const closed = [hold.flags?.includes('closing_debit') && hold.debit_account_id,
    hold.flags?.includes('closing_credit') && hold.credit_account_id].filter(Boolean);
  const payout = payoutOf(hold);
  return {
    effect: () => [...closed.map(account => t('This hold closes account {0}. The account will be open again, and take payments.', account)),
      ...payout ? [t('This hold is a payout. If the bank has its file, the bank can still pay it.')] : [],
      t('Account {0} will get back {1}, and account {2} cannot capture it. You cannot undo this. Hold: {3}',
        hold.debit_account_id, money(call.amount, hold.ledger), hold.credit_account_id, payout ?? hold.reference ?? hold.id)].join(' '),
    run: () => command(call).catch(async error => {
      if (!['hold_has_different_amount', 'exceeds_hold_amount'].includes(error.decline?.result)) throw error;
      const now = await command({ op: 'lookup_transfer', id: hold.id });
      if (now.status !== 'held') throw declined({ result: now.status === 'expired' ? 'hold_expired' : `hold_already_${now.status}` });
      call.amount = now.remaining;
      throw changed();
    }),
  };
});

/** Sends a call that gives back an amount of an order. After a decline that the ledger remembers, the call has the next attempt. */
const giveBack = (call, order, minor) => command(call).catch(async error => {
  if (!error.decline) throw error;
  const { result, next_attempt: next } = error.decline;
  error.isRemembered = call.op === 'cancel_order' ? result === 'refund_failed' : next > call.attempt;
  if (error.isRemembered) call.attempt = next;
  error.message = await explain(error.decline, order, BigInt(minor));
  throw error;
});

/** A refund whose outcome is unknown stays with the tab. So the next dialog repeats it, and makes no second one. */
export const refund = (node, order) => onOrder(node, t('Refund this order'), () => {
  const { number, scope, ledger } = order;
  const key = `refund ${scope ?? ''}\n${number}`;
  const open = JSON.parse(sessionStorage.getItem(key));
  const call = open ?? { op: 'refund_order', scope, order_number: number, number: `console-${BigInt(newId(node)).toString(36)}`, attempt: 1 };
  const readRefund = text => {
    if (readAmount(text, ledger) === '0') throw new Error(refundable(leftOf(order), ledger));
    return readAmount(text, ledger);
  };
  return {
    fields: [amountField(t('Amount'), call.amount ?? leftOf(order), ledger, readRefund)],
    effect: values => [t('Order {0} will give back {1}, with its share of the fees. This tells no channel.', number,
      money(values.amount, ledger)), ...order.payees.length > 1 ? [t('All payees share it, by what is left of their parts.')] : []].join(' '),
    run: values => {
      call.amount = values.amount;
      sessionStorage.setItem(key, JSON.stringify(call));
      return giveBack(call, order, call.amount);
    },
    wasUnknown: Boolean(open),
    onKnown: () => sessionStorage.removeItem(key),
  };
});

/**
 * The ledger cancels only the sum that the dialog shows. A capture changes only the parts of that sum, so this first reads the order
 * through the leader. If one comes between the two requests, the answer shows that.
 */
export const cancelOrder = (node, found) => onOrder(node, t('Cancel this order'), () => {
  const { number, scope, ledger } = found;
  const call = { op: 'cancel_order', scope, number };
  let shown = found;
  const read = () => command({ op: 'lookup_order', scope, number }).catch(error => {
    throw Object.assign(error, { status: 200 }); // a read that fails has cancelled nothing
  });
  const run = async () => {
    const now = await read();
    if (now.disputed > 0 || now.charged_back > 0) throw declined({ result: 'order_disputed' });
    if (now.state !== 'cancelled' && (leftOf(now) !== leftOf(shown) || String(now.reserved) !== String(shown.reserved))) {
      shown = now;
      throw changed();
    }
    call.amount = String(leftOf(shown) + BigInt(shown.reserved));
    const { step_amount: whole = 0, captured } = await giveBack(call, now, leftOf(now)).catch(async error => {
      if (error.decline?.result !== 'exists_with_different_amount') throw error;
      shown = await read();
      throw shown.state === 'cancelled' ? declined({ result: 'order_cancelled' }) : changed();
    });
    const isAsShown = String(captured) === String(shown.captured);
    return isAsShown || { warning:
      t('The order is cancelled, but another call has changed it first. The cancellation has given back and freed {0} in all. See the timeline.',
        money(whole, ledger)) };
  };
  return {
    effect: () => t('Order {0} will give back {1} with all fees, and free {2}. You cannot undo this. It tells no channel.', number,
      money(leftOf(shown), ledger), money(shown.reserved, ledger)),
    run,
  };
});

const addDays = (date, days) => new Date(Date.parse(date) + days * 86400e3).toISOString().slice(0, 10);

export const cutDay = node => action(node, t('Cut the day'), () => {
  const today = localTime(node.nowS * 1000).slice(0, 10);
  const min = bookDate(node) && addDays(bookDate(node), 1);
  const value = min > today ? min : today;
  const max = addDays(value, 14); // a mistyped year could never be corrected
  const readDate = date => {
    if (date.length === max.length && date <= max && !(date < min)) return date;
    throw new Error(min ? t('Enter a date from {0} to {1}.', min, max) : t('Enter a date up to {0}.', max));
  };
  return {
    fields: [input(t('New book date'), 'date', value, readDate, { type: 'date', min, max })],
    effect: ({ date }) => t(
      'The book date will change from {0} to {1}. Daily limits start again. You cannot undo this.',
      bookDate(node) ?? t('not set'), date),
    run: ({ date }) => command({ op: 'day_cut', book_date: date }),
  };
});

export const takeSnapshot = node => action(node, t('Take a snapshot'), () => ({
  effect: () => node.own ? t('All members will write their state to disk. Payments wait meanwhile.')
    : t('The node will write its state to disk. Payments continue.'),
  run: () => request('/v1/snapshots', { method: 'POST' }),
}));

export const stepDown = node => action(node, t('Step down'), () => ({
  effect: () => t('Member {0} will leave and return as a follower. Payments wait for the election.', node.own.member),
  run: () => request('/v1/cluster/step-down', { method: 'POST' }),
}));
