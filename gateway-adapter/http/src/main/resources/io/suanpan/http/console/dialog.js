// Dialog of an action. It shows what the action will do, sends exactly that, and keeps the outcome in view.
import { refresh } from './api.js';
import { h, patch } from './dom.js';
import { button, marked, note } from './parts.js';
import { problemOf } from './terms.js';
import { t } from './text.js';

/** @typedef {Record<string, string>} Values */
/**
 * `read` turns the text of the control into its value, or throws the cause.
 * @typedef {{label: string, control: HTMLInputElement | HTMLSelectElement, read?: (text: string) => string}} Field
 */
/**
 * `effect` describes the values of the fields, and `run` sends them. A `warning` in its answer replaces "Done".
 * @typedef {{fields?: Field[], effect: (values: Values) => any, run: (values: Values) => Promise<any>, isOfKey?: boolean,
 *   wasUnknown?: boolean, onKnown?: () => void}} Plan
 */

const dialog = /** @type {HTMLDialogElement} */ (document.querySelector('dialog'));
/** Results after which another call with the same number or id may have moved money. */
const TAKEN = /^(exists_with_different_.*|previous_attempt_not_declined|id_expired)$/;

// The second click of a double click, and a key that is held, would answer a text that nobody has read.
dialog.addEventListener('click', event => {
  if (event.detail > 1 && event.target instanceof HTMLButtonElement) {
    event.preventDefault();
    event.stopPropagation();
  }
}, { capture: true });
dialog.addEventListener('keydown', event => event.repeat && event.key === 'Enter' && event.preventDefault());

/** @type {(error: any) => boolean} */
const isRefusal = ({ status, answer, decline }) =>
  !TAKEN.test(decline?.result) && ((status > 0 && status < 500) || answer?.applied === 'no' || answer?.outcome);
/**
 * Whether the ledger remembers a decline, so that a lost copy of the call gets it too.
 * @type {(error: any) => boolean}
 */
const isFinal = ({ decline, isRemembered }) => isRemembered || decline?.result === 'order_cancelled';

const unknown = () => marked('warn', t('The outcome is unknown. It is safe to send this again.'));

/** @type {(answer: any) => any} */
const success = answer => answer?.warning ? marked('warn', answer.warning)
  : marked('ok', answer?.outcome === 'under_way' ? t('Started.') : t('Done.'));

/** @type {(error: any, isUnknown: boolean) => any[]} */
function failure(error, isUnknown) {
  const problem = problemOf(error);
  return [isUnknown ? [unknown(), h('br'), problem ?? error.message] : marked('bad', t('Not done: {0}', problem ?? error.message)),
    problem && [h('br'), h('small', { lang: 'en' }, error.message)]];
}

/**
 * Values of the fields, or else the cause for which the first one has none.
 * @type {(fields: Field[]) => {values?: Values, fault?: string}}
 */
function readFields(fields) {
  /** @type {Values} */
  const values = {};
  fields.forEach(({ control }) => control.ariaInvalid = null);
  for (const { label, control, read = String } of fields) {
    try {
      values[control.name] = read(control.value);
    } catch (/** @type {any} */ error) {
      control.ariaInvalid = 'true';
      return { fault: fields.length > 1 ? t('{0}: {1}', label, error.message) : error.message };
    }
  }
  return { values };
}

/** @type {(key: {key: number, name: string}, title: string, plan: Plan) => void} */
export function ask(key, title, { fields = [], effect, run, isOfKey = true, wasUnknown = false, onKnown = () => {} }) {
  const [preview, outcome] = [h('p.effect', { id: 'effect' }), h('p', { role: 'status', tabindex: -1 }, wasUnknown && unknown())];
  const inputs = h('fieldset', fields.map(({ label, control }) => h('label', label, control)));
  const cancel = button(t('Cancel'), () => dialog.close(), { autofocus: !fields.length });
  const confirm = h('button.primary', { 'aria-describedby': 'effect' }, title);
  let isUnknown = wasUnknown;
  const describe = () => {
    const { values, fault } = readFields(fields);
    patch(preview, values ? effect(values) : marked('bad', fault));
    // After an unknown outcome, only the same call is safe.
    fields.forEach(({ control }) => control.toggleAttribute(control instanceof HTMLInputElement ? 'readonly' : 'disabled', isUnknown));
    return values;
  };
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const shown = preview.textContent;
    const values = describe();
    if (!values || preview.textContent !== shown) return inputs.querySelector('[aria-invalid]')?.focus();
    confirm.disabled = inputs.disabled = true;
    patch(cancel, t('Close'));
    patch(outcome, t('Waiting for the node…'));
    outcome.focus(); // on a button, a second Enter would close the dialog or confirm again
    try {
      patch(outcome, success(await run(values)));
      isUnknown = false;
    } catch (error) {
      isUnknown = !isRefusal(error) || (isUnknown && !isFinal(error));
      patch(outcome, failure(error, isUnknown));
      confirm.disabled = inputs.disabled = false;
      describe();
    }
    if (!isUnknown) onKnown();
    refresh();
  };
  fields.forEach(({ control }) => control.setAttribute('aria-describedby', 'effect'));
  describe();
  dialog.replaceChildren(h('form', { novalidate: true, oninput: describe, onsubmit: submit }, h('h2', { id: 'action' }, title),
    fields.length > 0 && inputs, preview,
    isOfKey && note(key.key ? t('The journal records this with key {0} ({1}).', key.key, key.name)
      : t('This node has no keys, so the journal records no name.')),
    outcome, h('div.tools', cancel, confirm)));
  dialog.showModal();
}
