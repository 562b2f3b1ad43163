// Building blocks of the pages. A level is 'ok', 'warn', 'bad' or 'unknown'; each has a colour and a sign.
import { refresh } from './api.js';
import { h } from './dom.js';
import { nameOf, namesOf, payoutOf } from './names.js';
import { t } from './text.js';

export const badge = (level, text) => h(`span.badge.${level}`, text);
export const marked = (level, text) => level ? h(`span.marked.${level}`, text) : text;
export const empty = text => h('p.empty', text);
/** Says that there is nothing, unless the bounds of the key can hide something. */
export const none = ({ key }, text) =>
  empty(key.bounds ? marked('warn', t('This key sees nothing here. Its restrictions may hide it: {0}', key.bounds)) : text);
export const note = (...text) => h('p.note', text);
export const loading = () => h('p.empty.loading', t('Loading…'));
export const button = (text, onclick, attributes) => h('button', { type: 'button', onclick, ...attributes }, text);
export const refreshButton = () => button(t('Refresh'), refresh);
export const needsAudit = () => empty(t('This needs a key with the role audit or operate.'));
export const field = (label, attributes) => h('label', label, h('input', attributes));
export const bar = (ratio, label, level) => h('progress', { value: ratio, class: level, 'aria-label': label });

export const heading = (title, ...tools) => h('div.head.top', h('h1', title), h('div.tools', tools));
export const panel = (title, tools, ...body) =>
  h('section.panel', h('div.head', h('h2', title), h('div.tools', tools)), body);

const pairs = rows => rows.filter(Boolean)
  .map(([name, value, level]) => h('div', h('dt', name), h('dd', marked(level, value))));
/** List of [name, value, level]. */
export const facts = rows => h('dl.facts', pairs(rows));
export const tiles = rows => h('dl.tiles', pairs(rows));

/**
 * Table with columns of [title, cell of a row, class]. On a phone, the rows of a wide one become cards.
 * @type {(label: string, rows: any[], columns: (false | [string, (row: any, i: number) => any, string?])[]) => any}
 */
export function table(label, rows, columns) {
  const shown = columns.filter(Boolean);
  return h('div.scroll', { tabindex: 0, role: 'group', 'aria-label': label }, h('table',
    h('thead', h('tr', shown.map(([title, , kind]) => h('th', { scope: 'col', class: kind }, title)))),
    h('tbody', rows.map((row, i) => h('tr',
      shown.map(([title, cell, kind]) => h('td', { class: kind, 'data-title': title }, cell(row, i))))))));
}

/**
 * Shows the data of a source, or that it loads, or why it has failed. The banner reports a lost connection.
 * @type {(source: any, view: (data: any) => any) => any}
 */
export function when({ data, error }, view) {
  if (data !== undefined) return [view(data), error?.status > 0 && note(marked('warn', error.message))];
  return error ? h('p.empty', marked('warn', error.message)) : loading();
}

/** Page and parameters in the address, such as #account?id=7. */
export function route() {
  const [, page, query] = location.hash.match(/^#?([^?]*)\??(.*)/);
  return { ...Object.fromEntries(new URLSearchParams(query)), page: page || 'overview' };
}

export function href({ page, ...parameters }) {
  const query = String(new URLSearchParams(Object.entries(parameters).filter(([, value]) => value)));
  return `#${page}${query && '?'}${query}`;
}

/** Changes parameters of the current page. */
export function go(changes) {
  location.hash = href({ ...route(), ...changes });
}

/** Handler of a form, which gets the values of the fields. */
export const onValues = handle => event => {
  event.preventDefault();
  handle(Object.fromEntries(new FormData(event.currentTarget)));
};

/** Form whose fields set parameters of the page, and which leads back to the first rows. It is made anew when their values change. */
export const filters = (values, ...fields) => h('form.tools',
  { 'data-key': values.join('\n'), onsubmit: onValues(entered => go({ ...entered, next: null })) }, fields, h('button', t('Show')));
export const filter = (label, attributes) => filters([attributes.value], field(label, attributes));
export const choice = (label, name, chosen, options) => h('label', label,
  h('select', { name }, options.map(([value, title]) => h('option', { value, selected: value === chosen }, title))));

/** Buttons to the first and the next page of a list, whose place is in a parameter. */
export const pager = (name, next) => (next || route()[name]) && h('div.tools.pager',
  button(t('First page'), () => go({ [name]: null }), { disabled: !route()[name] }),
  button(t('Next page'), () => go({ [name]: next }), { disabled: !next }));

/** Name of a code with its number, or only the number. The list is account_codes or transfer_codes. */
export const codeName = (list, code) =>
  nameOf(list, code) ? [h('bdi', nameOf(list, code)), h('small', ' ', code)] : code;

/** Name of an account, or else its owner, behind its number. */
export function accountName(id) {
  const { name, owner } = namesOf(id);
  return (name ?? owner) && [' ', h('bdi', name ?? owner)];
}

/** Key that has made an account or a record, if it has one. */
export const keyName = ({ key, key_name: name }) => key && [name && [h('bdi', name), ' '], h('small', `#${key}`)];

export const accountLink = (id, page = 'account') => h('a.account', { href: href({ page, id }) }, id, accountName(id));
export const payoutLink = ({ number }) => h('a', { href: href({ page: 'payout', number }) }, number);
export const orderLink = (number, scope) => h('a.reference', { href: href({ page: 'order', number, scope }) }, h('bdi', number));
export const paymentLink = record => payoutOf(record) ? payoutLink({ number: payoutOf(record) })
  : h('a.reference', { href: href({ page: 'search', q: record.id }) }, h('bdi', record.reference ?? record.id));
