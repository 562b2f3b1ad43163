// Page of a search: orders, accounts, and the steps of other payments.
import { balances, blocks, links } from './account.js';
import { release } from './actions.js';
import { read, useOnce } from './api.js';
import { h } from './dom.js';
import { nameOf } from './names.js';
import { orderView } from './order.js';
import { findByChannel, findOrders, orderTable } from './orders.js';
import {
  accountLink, accountName, badge, codeName, filter, heading, href, keyName, marked, none, note, panel, paymentLink, refreshButton,
  table, when,
} from './parts.js';
import { payoutView } from './payout.js';
import { findPayout } from './settlement.js';
import { idOf, loadStory, parentOf } from './story.js';
import { reasonOf, term } from './terms.js';
import { count, money, t, time } from './text.js';
import { plain } from './typed.js';

const MOST_STEPS = 300;
const MOST_OWNERS = 100;

/** The timeline of an order tells all that calls on it have done. */
async function load(node, text, postings, channel) {
  const [story, payout, ofChannel] = await Promise.all([loadStory(text), !postings && findPayout(text),
    postings || !text ? [] : findByChannel(node, text, plain(channel))]);
  const { orders: own, rest } = postings ? { orders: [] } : await findOrders(node, text, story.matches);
  const isTold = own.length > 0 ? story.steps.every(one => one.step) : payout;
  const orders = [...new Map([...own, ...ofChannel].map(one => [`${one.scope}\n${one.number}`, one])).values()];
  const named = node.mayAudit && text && !story.steps.length && !orders.length && await read('/v1/owners', { text });
  return { ...story, ...isTold && { steps: [], isPartial: false }, payout, orders, rest, owners: named?.accounts ?? [] };
}

const ownerList = owners => panel(t('Accounts'), null,
  table(t('Accounts'), owners, [
    [t('Account'), ({ id }) => h('a', { href: href({ page: 'account', id }) }, id)],
    [t('Name'), ({ name }) => h('bdi', name)],
    [t('Owner'), ({ owner }) => h('bdi', owner)],
    [t('Details'), ({ id }) => h('div.tools', links(id))]]),
  owners.length === MOST_OWNERS && note(t('There can be more. Enter a longer text.')));

export const search = (node, { q = '', postings, channel = '' }) => [
  heading(h('bdi', q || t('Search')), refreshButton()),
  when(useOnce(`search ${postings} ${channel}\n${q}`, () => load(node, q, postings, channel)), ({
    account, steps, refusal, isPartial, payout, orders, rest, owners,
  }) => [
    payout && payoutView(node, payout),
    orders.length === 1 && orderView(node, orders[0]),
    orders.length > 1 && panel(t('Orders'),
      rest && h('a', { href: href({ page: 'order', number: q, scope: '?' }) }, t('Another scope')), orderTable(orders)),
    account && panel([t('Account {0}', account.id), accountName(account.id), blocks(account)],
      [links(account.id), h('a', { href: href({ page: 'account', id: account.id }) }, t('Statement and limits'))],
      balances(account)),
    owners.length > 0 && ownerList(owners),
    steps.length > 0 && panel(t('What happened'), null,
      h('ol.steps', steps.slice(0, MOST_STEPS).map(one => step(node, one, steps)))),
    !account && !payout && !steps.length && !orders.length && !owners.length && panel(t('Nothing found'), null,
      none(node, t('No order, payout, payment or account has exactly this number.')),
      !node.mayAudit && note(t('A search by name or owner needs the role audit.')),
      note(t('The ledger keeps no record of an invalid command, such as a refund above the original amount.'))),
    q && !postings && (channel || !(orders.length || payout)) && panel(t('Is it a number of a channel?'),
      filter(t('Account of the channel'), { name: 'channel', value: channel, inputmode: 'numeric' })),
    (isPartial || steps.length > MOST_STEPS)
      && note(marked('warn', t('Some steps are not shown. The statements of the accounts have all of them.'))),
    refusal && note(marked('warn', t('Order numbers were not searched: {0}', refusal))),
  ]),
];

function step(node, record, all) {
  const reason = record.reason ?? (record.reversed_by && record.result);
  const parent = parentOf(record) && all.find(other => idOf(other.id) === idOf(parentOf(record)));
  const ledger = record.ledger || parent?.ledger;
  const hasAmount = record.amount != null && record.reversed !== 'tombstone';
  const level = reason ? 'bad' : ['held', 'expired'].includes(record.status) ? 'warn' : 'ok';
  return h(`li.${level}`,
    h('div.head',
      h('h3', term(record.step ?? record.kind ?? 'transfer'), ' ', hasAmount && money(record.amount, ledger), ' ',
        badge(level, reason ? t('Declined') : term(record.status) ?? t('Done'))),
      h('small', time(record.timestamp))),
    Boolean(record.debit_account_id) && h('p', t('From'), ' ', accountLink(record.debit_account_id), ' → ',
      t('To'), ' ', accountLink(record.credit_account_id)),
    reason && h('p.effect', h('b', reasonOf(record.step ?? record.kind, reason)), ' ', h('code', reason), h('br'),
      record.leg > 0 && [t('At leg {0}.', record.leg), ' '], figures(record, ledger)),
    record.key && h('p', t('Key'), ' ', keyName(record)),
    record.rule && h('p', t('Fee rule'), ' ', h('bdi', record.rule), ' ',
      h('small', t('version {0}', record.rule_version))),
    record.refunded && h('p', t('Refunded so far: {0}', money(record.refunded, ledger))),
    record.status === 'expired'
      && h('p', t('Expired at {0}', time(BigInt(record.timestamp) + BigInt(record.timeout_s) * 1000000000n))),
    record.status === 'held'
      && h('p', t('Still held: {0}', money(record.remaining, ledger)), ' ', release(node, record)),
    note(record.reference && [h('bdi', record.reference), ' · '], 'ID ', h('code', record.id),
      record.code > 0 && [' · ', !nameOf('transfer_codes', record.code) && `${t('Code')} `,
        codeName('transfer_codes', record.code)],
      parentOf(record) && [' · ', t('belongs to'), ' ', paymentLink({ id: parentOf(record) })]));
}

/** Figures that the rule saw when it declined. */
function figures({ reason, available, limit }, ledger) {
  if (reason === 'exceeds_velocity_count') return t('The limit was {0}.', count(limit));
  return [available != null && t('Only {0} was available.', money(available, ledger)), ' ',
    limit && t('The limit was {0}.', money(limit, ledger))];
}
