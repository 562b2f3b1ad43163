// Frame of the console. A page is a function from the node and the address to elements; it runs after each change.
import { account } from './account.js';
import { isDue, refresh, request, sweep, use } from './api.js';
import { books } from './books.js';
import { h, patch, redraw } from './dom.js';
import { events } from './events.js';
import { members } from './members.js';
import { merchant } from './merchant.js';
import { learn, takeAsked } from './names.js';
import { nights } from './nights.js';
import { bookDate, useNode } from './node.js';
import { order } from './order.js';
import { orders } from './orders.js';
import { overview } from './overview.js';
import { badge, button, empty, field, href, loading, marked, note, onValues, route } from './parts.js';
import { payout, payouts } from './payout.js';
import { search } from './search.js';
import { term } from './terms.js';
import { isChinese, localTime, t } from './text.js';

const PAGES = new Map(Object.entries(
  { overview, books, nights, members, events, account, search, order, orders, merchant, payout, payouts }));
const PAGES_OF_COUNTS = ['overview', 'nights', 'members'];
const NAMES_MS = 10000;
const NAMES_AT_ONCE = 100;
const TIME_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
const [header, main, footer] = ['header', 'main', 'footer'].map(tag => document.querySelector(tag));
const prefersDark = matchMedia('(prefers-color-scheme: dark)');
const theme = () => localStorage.theme ?? (prefersDark.matches ? 'dark' : 'light');
/** Refusal of the key. The console then stops asking, because refusals raise an alarm. */
let refusal = null;
let shownPlace;
let frame = 0;

function render() {
  frame = 0;
  let node = refusal ? {} : useNode();
  if (node.error?.status === 401) [refusal, node] = [node.error, {}];
  const address = route();
  const place = `${address.page} ${address.id} ${address.q} ${address.number}`;
  document.documentElement.dataset.theme = theme();
  patch(header, top(node, address));
  patch(main, h('div', { role: 'alert' }, banner(node)),
    h('div.page', { 'data-key': place, 'data-stale': node.metrics && !node.isLive }, content(node, address)));
  patch(footer, bottom(node));
  document.title = `${main.querySelector('h1').firstChild.textContent} · Suanpan ${location.host}`;
  if (shownPlace && place !== shownPlace) {
    main.focus();
    scrollTo(0, 0);
  }
  shownPlace = place;
  if (node.metrics) loadNames(takeAsked());
  sweep();
}

function loadNames(ids) {
  do {
    const some = ids.splice(0, NAMES_AT_ONCE).join();
    use(`names ${some}`, NAMES_MS, () => request(`/v1/names${some && '?account_id='}${some}`).then(learn));
  } while (ids.length);
}

const mayOpen = (node, page) => PAGES.has(page) && !(node.key.counts_hidden && PAGES_OF_COUNTS.includes(page));

function content(node, address) {
  if (refusal) return signIn();
  if (node.metrics) return PAGES.get([address.page, 'overview', 'orders'].find(page => mayOpen(node, page)))(node, address);
  return [h('h1.unseen', t('Loading…')), node.error ? empty(t('The console keeps trying.')) : loading()];
}

/** Changes a setting, and starts the page again, so that nothing of the old key or language stays. */
function restart(storage, name, value) {
  storage[name] = value;
  location.reload();
}

const signIn = () => h('form.panel.signin',
  { onsubmit: onValues(({ key }) => restart(sessionStorage, 'accessKey', key.trim())) },
  h('h1', t('Sign in')),
  field(t('Key'), { type: 'password', name: 'key', required: true, pattern: '[ -~]+', autofocus: true }),
  sessionStorage.accessKey && h('p', { role: 'alert' }, marked('bad', refusal.message)),
  h('button.primary', t('Sign in')),
  note(t('Only this tab keeps the key. To create one, run this on the node:')),
  h('code', 'suanpan keys create NAME --role audit'));

function find({ q }) {
  location.hash = href({ page: 'search', q: q.trim() });
  refresh();
}

function top(node, { page }) {
  const tabs = { overview: t('Overview'), orders: t('Orders'), payouts: t('Payouts'), books: t('Books'), nights: t('End of day'),
    members: node.own ? t('Members') : t('Node'), events: t('Events') };
  const hint = t('Order, payout, id, account or owner');
  const role = node.own ? `${t('Member {0}', node.own.member)} · ${term(node.role)}` : term(node.role);
  return [
    h('a.brand', { href: '#overview' }, h('img', { src: '/console/icon.svg', alt: '' }), 'Suanpan'),
    node.metrics && [
      h('nav', Object.entries(tabs).filter(([name]) => mayOpen(node, name))
        .map(([name, text]) => h('a', { href: `#${name}`, 'aria-current': name === page && 'page' }, text))),
      h('form', { role: 'search', onsubmit: onValues(find) },
        h('input', { type: 'search', name: 'q', required: true, placeholder: hint, 'aria-label': hint,
          autocomplete: 'off', spellcheck: 'false', 'aria-keyshortcuts': '/' }),
        h('button', t('Search'))),
      node.isLive ? badge(node.obstacle ? 'warn' : 'ok', role) : badge('bad', t('Disconnected'))],
  ];
}

function trouble({ stop, error, obstacle, metrics }) {
  if (error?.answer?.type?.endsWith('not_ready')) return ['warn', t('The node is starting'), error.message];
  if (stop?.status === 'failed') return ['bad', t('The node has stopped'), t('Cause: {0}', stop.reason)];
  if (stop?.status === 'stepped_down') {
    return ['warn', t('The leader has stepped down'), t('It returns as a follower.')];
  }
  if (stop?.status === 'restarts') return ['warn', t('The node is starting'), t('The list of members changes.')];
  if (stop) return ['bad', t('The node has stopped'), t('It was asked to shut down.')];
  if (error) {
    return ['bad', t('No connection to the node'),
      error.status ? error.message : t('Check the network, the process and its log.')];
  }
  if (obstacle) return ['warn', t('The node is not ready'), obstacle];
  if (metrics?.get('suanpan_books_closed') > 0) {
    return ['bad', t('The node refuses payments'), t('The books were restored. Payments continue when an operator opens them.')];
  }
  if (metrics?.get('suanpan_read_only') > 0) {
    return ['bad', t('The node refuses payments'), t('A disk is nearly full, or another site may have taken over. Its log says which.')];
  }
  return null;
}

function banner(node) {
  const [level, title, text] = trouble(node) || [];
  const isStale = node.metrics && !node.isLive;
  return level && h(`div.banner.${level}`, h('p.verdict', title), h('p', text),
    isStale && note(t('The figures below are from {0}.', localTime(node.nowS * 1000).slice(0, 19)), ' ',
      t('The console keeps trying.'), node.members?.filter(({ id, address }) => address && id !== node.own.member)
        .map(({ id, address }) => [' · ', h('a', { href: `${address}/console` }, t('Member {0}', id))])));
}

function switchTheme() {
  localStorage.theme = theme() === 'dark' ? 'light' : 'dark';
  redraw();
}

const bottom = node => [
  h('p', node.metrics
    && `${t('Book date')} ${bookDate(node) ?? t('not set')} · ${t('Times in {0}', TIME_ZONE)} · ${node.version}`),
  h('div.tools',
    button(isChinese ? 'English' : '中文', () => restart(localStorage, 'language', isChinese ? 'en' : 'zh'),
      { lang: isChinese ? 'en' : 'zh-CN' }),
    button(theme() === 'dark' ? t('Light') : t('Dark'), switchTheme),
    node.key?.key > 0 && [h('span', `${node.key.name} (${[node.key.role, node.key.bounds ?? []].flat().join(' ')})`),
      sessionStorage.accessKey && button(t('Sign out'), () => restart(sessionStorage, 'accessKey', ''))]),
];

document.documentElement.lang = isChinese ? 'zh-CN' : 'en';
addEventListener('redraw', () => frame ||= requestAnimationFrame(render)); // a hidden tab gets no frames, so it rests
addEventListener('hashchange', redraw);
prefersDark.addEventListener('change', redraw);
addEventListener('keydown', event => {
  if (event.key === '/' && !event.target.closest('input, dialog[open]')) {
    event.preventDefault();
    header.querySelector('input')?.select();
  }
});
setInterval(() => isDue() && redraw(), 100);
render();
