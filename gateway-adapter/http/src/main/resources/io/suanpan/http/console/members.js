// Page of the members of a cluster, or of a single node.
import { stepDown, takeSnapshot } from './actions.js';
import { use } from './api.js';
import { h } from './dom.js';
import { LIVE_MS, leaderOf } from './node.js';
import { badge, empty, facts, heading, loading, marked, note, panel, table, tiles, when } from './parts.js';
import { term } from './terms.js';
import { NONE, bytes, count, duration, localTime, t } from './text.js';
import { digests, lag, task } from './verdicts.js';

export const members = node => node.own ? cluster(node) : single(node);

const consoleLink = ({ address }, text) => address && h('a', { href: `${address}/console#members` }, text);

function cluster(node) {
  if (!node.members) return [heading(t('Members')), loading()];
  const leader = leaderOf(node.members);
  return [
    heading(t('Members'), node.role === 'leader' ? [takeSnapshot(node), stepDown(node)]
      : node.mayOperate && leader && consoleLink(leader, t('Snapshot and step-down: open the leader'))),
    tiles([[t('Leader'), node.isLive && node.own.has_leader ? t('Member {0}', node.own.leader) : NONE],
      [t('Election term'), count(node.own.term)], [t('State digests'), ...digests(node.members)]]),
    h('div.grid', node.members.map(one => member(node, one))),
  ];
}

function member(node, one) {
  const { id, status, fault, metrics } = one;
  const title = [t('Member {0}', id), id === node.own.member && h('small', ' ', t('this node'))];
  const address = note(consoleLink(one, one.address));
  if (!node.isLive) return panel(title, badge('unknown', t('Unknown')), address);
  if (!status) {
    return panel(title, fault ? badge('bad', t('No answer')) : badge('unknown', t('Unknown')),
      empty(fault ?? t('Set cluster.http-addresses to see this member.')), address);
  }
  return panel(title, badge(status.obstacle ? 'warn' : status.role === 'leader' ? 'ok' : 'unknown', term(status.role)),
    facts([
      [t('Applied sequence'), count(status.sequence)],
      [t('Lag in commands'), count(lag(one, node.members))],
      [t('Sequence in the journal'), count(status.journal_sequence)],
      [t('Last checkpoint'), count(status.checkpoint_sequence)],
      [t('Digest at the checkpoint'), status.checkpoint_sequence ? h('code', status.checkpoint_digest) : NONE],
      [t('Elections seen'), count(metrics.get('suanpan_client_elections_total'))],
      [t('Last snapshot'), task(node, 'snapshot', [one]).text],
      ...machine(metrics)]),
    status.obstacle && note(marked('warn', status.obstacle)), address);
}

/** Fact from a metric that not every node has. */
const optional = (name, value, format) => value >= 0 && [name, format(value)];

const machine = metrics => [
  optional(t('Free disk'), metrics.get('suanpan_disk_free_bytes'), bytes),
  optional(t('Running for'), metrics.get('process_uptime_seconds'), duration),
  [t('Version'), h('small', metrics.labels('suanpan_build_info').version)]];

function single(node) {
  const { metrics } = node;
  const hasSnapshots = metrics.get('suanpan_snapshots_taken_total') >= 0;
  return [
    heading(term(node.role), hasSnapshots && takeSnapshot(node)),
    h('div.grid.two',
      panel(t('Journal and history'), null, facts([
        [t('Durability'), node.durability],
        [t('Applied sequence'), count(metrics.get('suanpan_sequence'))],
        optional(t('Sequence in the journal'), metrics.get('suanpan_journal_sequence'), count),
        optional(t('Lag'), metrics.get('suanpan_standby_lag_bytes'), bytes),
        optional(t('History on disk'), metrics.get('suanpan_history_bytes'), bytes)])),
      panel(t('Details'), null, facts(machine(metrics)))),
    hasSnapshots && panel(t('Snapshots'), null, when(use('/v1/snapshots', 5 * LIVE_MS), snapshots)),
  ];
}

const snapshots = ({ snapshots: all }) => !all.length ? empty(t('No snapshot yet.')) : table(t('Snapshots'), all, [
  [t('Time'), one => one.valid ? localTime(one.taken_at_ms) : marked('bad', one.fault)],
  [t('Digest'), one => h('code', one.digest)],
  [t('Applied sequence'), one => count(one.sequence), 'number'],
  [t('Accounts'), one => count(one.accounts), 'number'],
  [t('Size'), one => bytes(one.bytes), 'number']]);
