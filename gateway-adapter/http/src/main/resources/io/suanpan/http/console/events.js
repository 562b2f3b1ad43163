// Page of the node's recent events: elections, restores, upgrades, and what operators have done.
import { use } from './api.js';
import { h } from './dom.js';
import { LIVE_MS } from './node.js';
import { accountLink, empty, heading, href, marked, needsAudit, note, panel, table, when } from './parts.js';
import { NONE, count, t, time } from './text.js';

const SHOWN = 200;

/** @typedef {Record<string, string>} NodeEvent */
/** @typedef {(event: NodeEvent) => any} Cell */

/** @type {(text: string) => Cell} */
const ofAccount = text => event => h('span.sentence', text, ' ', accountLink(event.account_id));
/** @type {Cell} */
const keyOf = event => event.key_name ?? t('Key {0}', event.key);

/**
 * Text of each kind of event, by group. A kind that is not here is shown as the API has it, among the acts.
 * @type {Record<string, [string, Record<string, Cell>]>}
 */
const GROUPS = {
  elections: [t('Elections'), {
    elected: event => t('Member {0} leads, in term {1}', event.leader, event.term),
    step_down: () => t('The leader was asked to step down'),
  }],
  machines: [t('Machines'), {
    started: event => t('This node has started: {0}', event.version),
    members: event => t('The members are {0}', event.members.replaceAll(',', ', ')),
    change_members: () => t('A member was asked to change its list of members'),
    converted: () => t('The standalone node became a cluster'),
  }],
  restores: [t('Restores'), {
    restored: () => marked('warn', t('The books were restored, and are read-only')),
    opened: () => t('The books were opened for payments'),
    open: () => t('Opening of the books was requested'),
    close: () => t('Read-only mode was requested'),
    resend: () => t('Lost commands were sent again'),
  }],
  upgrades: [t('Upgrades'), {
    build_changed: event => t('The build has changed from {0} to {1}', event.earlier, event.version),
    upgrade: () => t('Newer rules were requested'),
    rules_switched: event => t('The ledger follows version {0} of the rules', event.rules),
  }],
  acts: [t('Operator actions'), {
    freeze: ofAccount(t('Frozen:')),
    unfreeze: ofAccount(t('Unfrozen:')),
    set_limit: ofAccount(t('Credit limit set:')),
    set_velocity: ofAccount(t('Daily limits set:')),
    set_rule: () => t('A fee rule was set'),
    day_cut: event => t('The book date is now {0}', event.book_date),
    release: () => t('The release of a hold was requested'),
    snapshot: () => t('A snapshot was requested'),
    purge: () => t('A purge of the log was requested'),
    grow: () => t('Larger tables were requested'),
    tables_grown: () => t('The tables have grown'),
    night: () => t('An end-of-day run has reported its steps'),
    key_accepted: event => t('Key accepted: {0}', keyOf(event)),
    key_revoked: event => t('Key revoked: {0}', keyOf(event)),
  }],
};

/** @type {(event: NodeEvent) => string} */
const groupOf = ({ kind }) => Object.keys(GROUPS).find(name => kind in GROUPS[name][1]) ?? 'acts';
/** @type {Cell} */
const textOf = event => GROUPS[groupOf(event)][1][event.kind]?.(event) ?? event.kind;

/** @type {(node: any, route: {group?: string}) => any[]} */
export function events(node, { group }) {
  if (!node.mayAudit) return [heading(t('Events')), needsAudit()];
  const links = [['', t('All')], ...Object.entries(GROUPS).map(([name, [title]]) => [name, title])]
    .map(([name, title]) => name === (group ?? '') ? h('strong', title)
      : h('a', { href: href({ page: 'events', group: name }) }, title));
  return [heading(t('Events')), panel(t('Newest first'), links,
    when(use('/v1/events', 2 * LIVE_MS), (/** @type {{events: NodeEvent[]}} */ all) =>
      list(all.events.filter(event => !group || groupOf(event) === group))),
    note(t('This node keeps the newest events of each kind. The journal has every command.')))];
}

/** @type {[string, Cell, string?][]} */
const COLUMNS = [
  [t('Time'), event => time(event.timestamp).slice(0, 19)],
  [t('Event'), textOf],
  [t('By'), event => event.key && !event.kind.startsWith('key_') ? keyOf(event) : NONE],
  [t('Sequence'), event => count(event.sequence), 'number']];

/** @type {(shown: NodeEvent[]) => any} */
const list = shown => !shown.length ? empty(t('No such event.')) : table(t('Events'), shown.slice(0, SHOWN), COLUMNS);
