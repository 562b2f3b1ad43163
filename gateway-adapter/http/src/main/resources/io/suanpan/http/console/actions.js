// Actions of operators. Each shows what it will do, and asks once.
import { command, refresh, request } from './api.js';
import { h, patch } from './dom.js';
import { namesOf } from './names.js';
import { bookDate } from './node.js';
import { button, field, marked, note, onValues } from './parts.js';
import { amount, localTime, minorUnits, money, places, t } from './text.js';

const dialog = document.querySelector('dialog');

/** Button for operators only. The plan is made at the click, so that later updates cannot change what is confirmed. */
const action = (node, title, plan) =>
  node.mayOperate && button(title, () => ask(node.key, title, plan()), { disabled: !node.isLive });

/** Button for keys that may change orders. */
const onOrder = (node, title, plan) => action({ ...node, mayOperate: node.mayTransact }, title, plan);

/** Opens the dialog. The effect describes the values of the fields, and run sends them. */
function ask(key, title, { fields, effect, run, isOfKey = true, wasUnknown = false, onKnown = () => {} }) {
  const [preview, outcome] = [h('p.effect', { id: 'effect' }), h('p', { role: 'status' })];
  const inputs = h('fieldset', fields);
  const cancel = button(t('Cancel'), () => dialog.close(), { autofocus: !fields });
  const confirm = h('button.primary', { 'aria-describedby': 'effect' }, title);
  const describe = () => patch(preview,
    form.checkValidity() ? effect(Object.fromEntries(new FormData(form))) : t('Enter a valid value.'));
  let isUnknown = wasUnknown;
  // After an unknown outcome, only the same call is safe.
  const lock = () => inputs.querySelectorAll('input').forEach(input => input.readOnly = isUnknown);
  const submit = async values => {
    confirm.disabled = inputs.disabled = true;
    patch(cancel, t('Close'));
    patch(outcome, t('Waiting for the node…'));
    try {
      const answer = await run(values);
      isUnknown = false;
      patch(outcome, marked('ok', answer?.outcome === 'under_way' ? t('Started.') : t('Done.')));
      confirm.remove();
    } catch (error) {
      isUnknown = !isRefusal(error) || (isUnknown && !isFinal(error));
      patch(outcome, isUnknown
        ? [marked('warn', t('The outcome is unknown. It is safe to send this again.')), h('br'), error.message]
        : marked('bad', t('Not done: {0}', error.message)));
      confirm.disabled = inputs.disabled = false;
    }
    if (!isUnknown) onKnown();
    lock();
    cancel.focus();
    refresh();
  };
  const form = h('form', { oninput: describe, onsubmit: onValues(submit) }, h('h2', { id: 'action' }, title),
    fields && inputs, preview,
    isOfKey && note(key.key ? t('The journal records this with key {0} ({1}).', key.key, key.name)
      : t('This node has no keys, so the journal records no name.')),
    outcome, h('div.tools', cancel, confirm));
  describe();
  lock();
  if (isUnknown) patch(outcome, marked('warn', t('The outcome is unknown. It is safe to send this again.')));
  dialog.replaceChildren(form);
  dialog.showModal();
}

/** Results after which another call with the same number or id may have moved money. */
const TAKEN = /^(exists_with_different_.*|previous_attempt_not_declined|id_expired)$/;
const isRefusal = ({ status, answer, decline }) =>
  !TAKEN.test(decline?.result) && ((status > 0 && status < 500) || answer?.applied === 'no' || answer?.outcome);
/** Whether the ledger remembers a decline, so that a lost copy of the call gets it too. */
const isFinal = ({ decline, isRemembered }) => isRemembered || decline?.result === 'order_cancelled';

const numberField = (label, name, value, decimals) => field(label, { name, value, required: true, autocomplete: 'off',
  inputmode: 'decimal', pattern: decimals ? `\\d+(\\.\\d{1,${decimals}})?` : '\\d+' });
const amountField = (label, minor, ledger) =>
  numberField(label, 'amount', amount(minor, ledger).replaceAll(',', ''), places(ledger));

const SIDES = { both: t('debits and credits'), debit: t('debits'), credit: t('credits') };
const sideField = () => h('label', t('Side'),
  h('select', { name: 'side' }, Object.entries(SIDES).map(([value, text]) => h('option', { value }, text))));

export const freeze = (node, { id }) => action(node, t('Freeze'), () => ({
  fields: sideField(),
  effect: ({ side }) => t('Account {0} will decline new {1}. Open holds can still be captured.', id, SIDES[side]),
  run: ({ side }) => command({ op: 'freeze', account_id: id, side }),
}));

export const unfreeze = (node, { id }) => action(node, t('Unfreeze'), () => ({
  fields: sideField(),
  effect: ({ side }) => t('Account {0} will accept {1} again.', id, SIDES[side]),
  run: ({ side }) => command({ op: 'unfreeze', account_id: id, side }),
}));

export const setLimit = (node, { id, ledger, credit_limit }) => action(node, t('Change credit limit'), () => ({
  fields: amountField(t('Credit limit'), credit_limit, ledger),
  effect: values => t('The credit limit of account {0} will change from {1} to {2} ({3} in the smallest unit).', id,
    money(credit_limit, ledger), money(minorUnits(values.amount, ledger), ledger), minorUnits(values.amount, ledger)),
  run: values => command({ op: 'set_limit', account_id: id, credit_limit: minorUnits(values.amount, ledger) }),
}));

export const setDailyLimits = (node, { id, ledger }, limits) => action(node, t('Change daily limits'), () => ({
  fields: [amountField(t('Amount a day (0 = no limit)'), limits.max_debit_amount, ledger),
    numberField(t('Debits a day (0 = no limit)'), 'count', limits.max_debit_count)],
  effect: values => t('Account {0} will have these limits in each book date. Amount: {1}. Number of debits: {2}.', id,
    values.amount > 0 ? money(minorUnits(values.amount, ledger), ledger) : t('no limit'),
    BigInt(values.count) || t('no limit')),
  run: values => command({ op: 'set_velocity', account_id: id, max_debit_amount: minorUnits(values.amount, ledger),
    max_debit_count: String(BigInt(values.count)) }),
}));

export const setName = (node, id) => action(node, t('Change name'), () => {
  const old = { name: null, owner: null, ...namesOf(id) };
  const textField = (label, name) => field(label, { name, value: old[name], autocomplete: 'off' });
  return {
    fields: [textField(t('Name'), 'name'), textField(t('Owner'), 'owner')],
    effect: ({ name, owner }) => t('Account {0} will have these texts. Name: {1}. Owner: {2}.', id,
      name || t('not set'), owner || t('not set')),
    run: async values => {
      for (const key of ['name', 'owner'].filter(one => values[one] !== (old[one] ?? ''))) {
        await command({ op: 'set_name', account_id: id, [key]: values[key] });
      }
    },
    isOfKey: false,
  };
});

/** UUID of version 7 with the node's time, as decimal digits. */
function newId(node) {
  const [high, low] = crypto.getRandomValues(new BigUint64Array(2));
  return String(BigInt(Math.floor(node.nowS * 1000)) << 80n | 7n << 76n | high >> 52n << 64n | 1n << 63n | low >> 2n);
}

/** Only calls on its order change the hold of an order. */
export const release = (node, hold) => !hold.step && action(node, t('Release'), () => {
  const id = newId(node); // the same for each attempt
  const closed = [hold.flags?.includes('closing_debit') && hold.debit_account_id,
    hold.flags?.includes('closing_credit') && hold.credit_account_id].filter(Boolean);
  return {
    effect: () => [...closed.map(account => t('This hold closes account {0}. The account will be open again, and take payments.', account)),
      t('Account {0} will get back {1}, and account {2} cannot capture it. You cannot undo this. Hold: {3}',
        hold.debit_account_id, money(hold.remaining, hold.ledger), hold.credit_account_id, hold.reference ?? hold.id)].join(' '),
    // With the amount, the ledger declines if the hold has changed since the operator saw it.
    run: () => command(
      { op: 'release', id, hold_id: hold.id, amount: hold.remaining, reference: `console:${node.key.name}` }),
  };
});

/** A refund whose outcome is unknown stays with the tab. So the next dialog repeats it, and makes no second one. */
export const refund = (node, { number, scope, ledger }, left) => onOrder(node, t('Refund this order'), () => {
  const key = `refund ${scope ?? ''}\n${number}`;
  const open = JSON.parse(sessionStorage.getItem(key));
  const call = open ?? { op: 'refund_order', scope, order_number: number, number: `console-${BigInt(newId(node)).toString(36)}`, attempt: 1 };
  return {
    fields: amountField(t('Amount'), call.amount ?? left, ledger),
    effect: values => t('Order {0} will give back {1}, with its share of the fees. This tells no channel.', number,
      money(minorUnits(values.amount, ledger), ledger)),
    run: values => {
      call.amount = minorUnits(values.amount, ledger);
      sessionStorage.setItem(key, JSON.stringify(call));
      return command(call).catch(error => {
        error.isRemembered = error.decline?.next_attempt > call.attempt;
        if (error.isRemembered) call.attempt = error.decline.next_attempt;
        throw error;
      });
    },
    wasUnknown: Boolean(open),
    onKnown: () => sessionStorage.removeItem(key),
  };
});

const retried = call => () => command(call).catch(error => {
  error.isRemembered = error.decline?.result === 'refund_failed';
  if (error.isRemembered) call.attempt = error.decline.next_attempt;
  throw error;
});

/** After the channel has failed a cancellation, the ledger names the next attempt. The operator confirms that again. */
export const cancelOrder = (node, { number, scope, ledger, reserved }, left) => onOrder(node, t('Cancel this order'), () => ({
  effect: () => t('Order {0} will give back {1}, and free {2}. You cannot undo this. It tells no channel.', number,
    money(left, ledger), money(reserved, ledger)),
  run: retried({ op: 'cancel_order', scope, number }),
}));

const addDays = (date, days) => new Date(Date.parse(date) + days * 86400e3).toISOString().slice(0, 10);

export const cutDay = node => action(node, t('Cut the day'), () => {
  const today = localTime(node.nowS * 1000).slice(0, 10);
  const min = bookDate(node) && addDays(bookDate(node), 1);
  const value = min > today ? min : today;
  return {
    // A mistyped year could never be corrected.
    fields: field(t('New book date'),
      { type: 'date', name: 'date', required: true, value, min, max: addDays(value, 14) }),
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
