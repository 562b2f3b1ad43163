// Answers to the three questions of the first screen. Each is { verdict: [level, words], facts }.
// docs/operate/console.md has the same rules.
import { feedFacts } from './feeds.js';
import { leaderOf, perSecond, sum } from './node.js';
import { NONE, ago, amount, bytes, count, currency, decimal, duration, millis, percent, t } from './text.js';

const DAY_S = 86400;
/** A daily backup may be two hours late. */
const OLD_BACKUP_S = DAY_S + 7200;
const SLOW_US = 100000;
const STUCK_S = 3;
const NEARLY_FULL = 0.9;
const SHOWN_LEDGERS = 3;

export const isBalanced = sums => BigInt(sums.debits_posted) === BigInt(sums.credits_posted)
  && BigInt(sums.debits_pending) === BigInt(sums.credits_pending);

/** Last success of a task on any of some nodes, by default all members. */
export function task(node, name, nodes = node.members ?? [node]) {
  const most = metric => Math.max(...nodes.map(one => one.metrics.get(metric, name) ?? 0));
  const doneS = most('suanpan_task_last_success_timestamp_seconds');
  const hasFailed = most('suanpan_task_failed') > 0;
  const ageS = doneS ? node.nowS - doneS : Infinity;
  return { ageS, hasFailed, text: hasFailed ? t('failed') : doneS ? ago(ageS) : t('never') };
}

/** Compares members at the same sequence: their last command, or their last checkpoint. Returns [words, level]. */
export function digests(members) {
  const all = members.map(member => member.status).filter(Boolean);
  const groups = [['sequence', 'digest'], ['checkpoint_sequence', 'checkpoint_digest']].flatMap(([at, digest]) =>
    all.map(one => all.filter(other => other[at] > 0 && other[at] === one[at] && other[digest])
      .map(other => other[digest])));
  if (groups.some(group => new Set(group).size > 1)) return [t('different'), 'bad'];
  const equal = Math.max(...groups.map(group => group.length));
  return equal < 2 ? [t('not compared')] : [t('equal on {0} of {1}', equal, members.length), 'ok'];
}

/** Do the books balance? Without the role for it, there are no ledgers. */
export function balanceAnswer(node, ledgers) {
  const audit = task(node, 'audit');
  const compared = node.members && digests(node.members);
  const checkAgeS = node.metrics.get('suanpan_books_check_age_seconds');
  const sorted = [...ledgers ?? []].sort((a, b) => isBalanced(a) - isBalanced(b));
  const verdict = () => {
    if (!node.metrics.get('suanpan_books_balanced') || !sorted.every(isBalanced)) {
      return ['bad', t('No, debits and credits differ')];
    }
    if (compared?.[1] === 'bad') return ['bad', t('No, the members differ')];
    if (audit.hasFailed) return ['bad', t('The last audit failed')];
    return ledgers || checkAgeS >= 0 ? ['ok', t('Yes, debits equal credits')] : ['unknown', t('Not checked yet')];
  };
  return { verdict: verdict(), facts: [
    ...sorted.slice(0, SHOWN_LEDGERS).map(sums => isBalanced(sums)
      ? [t('{0}, each side', currency(sums.ledger)), amount(sums.debits_posted, sums.ledger), 'ok']
      : [currency(sums.ledger), t('different'), 'bad']),
    sorted.length > SHOWN_LEDGERS && [t('Other ledgers'), count(sorted.length - SHOWN_LEDGERS)],
    compared && [t('State digests'), ...compared],
    [t('Last self-check'), checkAgeS < 0 ? t('not yet') : ago(checkAgeS)],
    [t('Last audit'), audit.text, audit.hasFailed && 'bad'],
  ] };
}

const isUp = member => member.status && !member.status.obstacle;

/** Commands by which a member is behind the leader; undefined = unknown. */
export function lag(member, members) {
  const leader = leaderOf(members);
  return leader && member.status && Math.max(0, leader.status.sequence - member.status.sequence);
}

function clusterRisk({ members, own }) {
  if (!members) return ['unknown', t('Loading…')];
  if (!own.has_leader) return ['bad', t('No leader: payments wait')];
  if (members.some(member => !member.status && !member.fault)) return ['unknown', t('Other members are unknown')];
  const up = members.filter(isUp).length;
  if (up <= members.length / 2) return ['bad', t('No majority answers')];
  if (up - 1 <= members.length / 2) return ['warn', t('One more failure stops payments')];
  return up < members.length ? ['warn', t('A member is missing')] : ['ok', t('Nothing if one machine fails')];
}

function risk(node, backup) {
  if (node.own) return clusterRisk(node);
  if (node.role === 'standby') {
    return node.metrics.get('suanpan_standby_live') ? ['ok', t('Only the lag, if the main site fails')]
      : ['bad', t('The standby receives nothing')];
  }
  if (node.durability === 'memory') return ['bad', t('Everything if the node stops')];
  if (node.durability === 'process') return ['warn', t('Recent payments if the power fails')];
  if (backup.ageS === Infinity) return ['warn', t('Everything if this disk fails')];
  return backup.ageS > OLD_BACKUP_S ? ['warn', t('{0} of payments if this disk fails', duration(backup.ageS))]
    : ['ok', t('Nothing if the power fails')];
}

/** What would I lose now? */
export function lossAnswer(node) {
  const { members } = node;
  const [snapshot, archive, backup] = ['snapshot', 'archive', 'backup'].map(name => task(node, name));
  const standbyLag = node.metrics.get('suanpan_standby_lag_bytes');
  const verdict = risk(node, backup);
  const hasFailed = verdict[0] === 'ok' && (archive.hasFailed || backup.hasFailed);
  return { verdict: hasFailed ? ['warn', t('A backup or archive has failed')] : verdict, facts: [
    members && [t('Members up'), t('{0} of {1}', members.filter(isUp).length, members.length),
      members.every(isUp) ? 'ok' : 'warn'],
    members && [t('Lag in commands'),
      leaderOf(members) ? count(Math.max(...members.map(member => lag(member, members) ?? 0))) : NONE],
    standbyLag >= 0 && [t('Lag'), bytes(standbyLag)],
    [t('Durability'), node.durability],
    node.role !== 'standby' && [t('Last snapshot'), snapshot.text],
    [t('Last archive'), archive.text, archive.hasFailed && 'warn'],
    [t('Last backup'), backup.text, (backup.hasFailed || backup.ageS > OLD_BACKUP_S) && 'warn'],
  ] };
}

/** Use of the tables that can become full, and the seconds until then at the rate of the last minute. */
export function tableRoom({ metrics }, seconds) {
  const points = seconds.slice(-60);
  return ['accounts', 'holds', 'groups', 'velocities'].map(name => {
    const [used, size] = ['suanpan_table_used', 'suanpan_table_size'].map(metric => metrics.get(metric, name));
    const added = sum(points, point => point.new_rows[name] ?? 0);
    const leftS = added > 0 ? (size - used) / added * sum(points, point => point.duration_ms) / 1000 : Infinity;
    const level = used >= size ? 'bad' : used >= NEARLY_FULL * size && 'warn';
    return { name, used, size, level, leftS: used >= size ? 0 : leftS };
  }).filter(table => table.size > 0);
}

/** Use of the disk; null = the node has none. */
export function diskRoom({ metrics }) {
  const [free, size] = [metrics.get('suanpan_disk_free_bytes'), metrics.get('suanpan_disk_size_bytes')];
  const leftS = metrics.get('suanpan_disk_left_seconds');
  const isLow = leftS < DAY_S || free < metrics.get('suanpan_disk_warn_bytes');
  return size ? { used: size - free, size, leftS, level: isLow && 'warn' } : null;
}

/** Time until something is full. The first minute after a start gives no rate for the disk. */
export function timeLeft(node, leftS) {
  if (leftS < Infinity) return duration(leftS);
  return node.metrics.get('process_uptime_seconds') < 60 ? t('measuring') : t('not growing');
}

/** Does it keep up? */
export function speedAnswer(node, { recent, points } = { points: [] }) {
  const ring = node.metrics.get('suanpan_commands_in_flight') / node.metrics.get('suanpan_ring_size_commands');
  const disk = diskRoom(node);
  const tables = tableRoom(node, points).map(table => table.level);
  const feeds = feedFacts(node);
  const isSlow = recent?.answer_us?.p99 > SLOW_US;
  const verdict = () => {
    if (node.obstacle) return ['bad', t('No, the node is not ready')];
    if (node.nowS - node.movedS > STUCK_S) return ['bad', t('No, commands are stuck')];
    if (node.metrics.get('suanpan_books_closed')) return ['bad', t('No, read-only after recovery')];
    if (node.metrics.get('suanpan_read_only')) return ['bad', t('No, it is read-only')];
    if (tables.includes('bad')) return ['bad', t('No, a table is full')];
    if (node.nowS - node.overloadedS < 10 || ring >= NEARLY_FULL) return ['warn', t('The node is overloaded')];
    if (isSlow) return ['warn', t('Answers are slow')];
    if (disk?.level) return ['warn', t('Yes, but the disk is filling')];
    if (tables.includes('warn')) return ['warn', t('Yes, but a table is nearly full')];
    if (feeds.some(([, , level]) => level)) return ['warn', t('Yes, but a feed is behind')];
    if (!recent) return ['unknown', t('Loading…')];
    return ['ok', recent.payments ? t('Yes, it keeps up') : t('Yes, no payments now')];
  };
  return { verdict: verdict(), facts: [
    [t('Payments a second'), decimal(recent && perSecond(recent.payments, recent))],
    [t('99% answered within'), millis(recent?.answer_us?.p99), isSlow && 'warn'],
    ring >= 0 && [t('Ring in use'), percent(ring), ring >= NEARLY_FULL && 'warn'],
    disk && [t('Disk full in'), timeLeft(node, disk.leftS), disk.level],
    ...feeds,
  ] };
}
