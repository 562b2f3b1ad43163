// Page of a search: what happened to a payment, step by step.
import { balances, blocks } from './account.js';
import { release } from './actions.js';
import { useOnce } from './api.js';
import { h } from './dom.js';
import { nameOf } from './names.js';
import {
  accountLink, accountName, badge, codeName, heading, href, keyName, marked, note, panel, paymentLink, refreshButton,
  when,
} from './parts.js';
import { idOf, loadStory, parentOf } from './story.js';
import { term } from './terms.js';
import { count, money, t, time } from './text.js';

const MOST_STEPS = 300;

export const search = (node, { q = '' }) => [
  heading(h('bdi', q || t('Search')), refreshButton()),
  when(useOnce(`search ${q}`, () => loadStory(q)), ({ account, steps, refusal, isPartial }) => [
    account && panel([t('Account {0}', account.id), accountName(account.id), blocks(account)],
      h('a', { href: href({ page: 'account', id: account.id }) }, t('Statement and limits')), balances(account)),
    steps.length > 0 && panel(t('What happened'), null,
      h('ol.steps', steps.slice(0, MOST_STEPS).map(one => step(node, one, steps)))),
    !account && !steps.length && panel(t('Nothing found'), null,
      h('p', t('No order, payment or account has exactly this number.')),
      note(t('The ledger keeps no record of an invalid command, such as a refund above the original amount.'))),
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
      h('h3', term(record.kind ?? 'transfer'), ' ', hasAmount && money(record.amount, ledger), ' ',
        badge(level, reason ? t('Declined') : term(record.status) ?? t('Done'))),
      h('small', time(record.timestamp))),
    Boolean(record.debit_account_id) && h('p', t('From'), ' ', accountLink(record.debit_account_id), ' → ',
      t('To'), ' ', accountLink(record.credit_account_id)),
    reason && h('p.effect', h('b', term(reason)), ' ', h('code', reason), h('br'),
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
