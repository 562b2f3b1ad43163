// State of the node and of its cluster, for all pages.
import { request, use, useOnce } from './api.js';
import { redraw } from './dom.js';

export const LIVE_MS = 900;
const SILENCE_MS = 5000;
const OVERLOADS = ['suanpan_http_overloaded_total', 'suanpan_tcp_overloaded_total'];
let stop = null;
let watch = null;

/** Metrics from the text format of Prometheus. */
export class Metrics {
  constructor(text) {
    this.series = [...text.matchAll(/^(\w+)(?:{(.*)})? (\S+)$/gm)].map(([, name, labels = '', value]) => ({
      name,
      labels: Object.fromEntries([...labels.matchAll(/(\w+)="([^"]*)"/g)].map(match => match.slice(1))),
      value: Number(value.replace('Inf', 'Infinity')),
    }));
  }

  /** Value of a series, chosen by the value of a label if there are several; undefined = there is none. */
  get(name, label) {
    return this.series.find(one => one.name === name && (!label || Object.values(one.labels).includes(label)))?.value;
  }

  /** Labels of the series that is 1. */
  labels(name) {
    return this.series.find(one => one.name === name && one.value === 1)?.labels ?? {};
  }
}

async function loadPulse(before) {
  const options = { signal: AbortSignal.timeout(SILENCE_MS) };
  const startMs = performance.now();
  const metrics = new Metrics(await request('/metrics', options));
  const unready = metrics.get('suanpan_ready') ? null : await request('/health/ready', options).catch(error => error);
  const { role } = metrics.labels('suanpan_role');
  if (!role) throw unready; // it recovers
  const own = metrics.get('suanpan_cluster_members') && await request('/v1/cluster', options);
  const nowS = metrics.get('suanpan_time_seconds');
  const overloads = OVERLOADS.reduce((sum, name) => sum + (metrics.get(name) ?? 0), 0);
  const isWaiting = [metrics, before?.metrics].every(seen => seen?.get('suanpan_commands_in_flight') > 0
    && seen.get('suanpan_sequence') === metrics.get('suanpan_sequence'));
  if (startMs > stop?.atMs + LIVE_MS) stop = null;
  watchStop();
  return {
    metrics, role, own, nowS, overloads, obstacle: unready?.message, ...metrics.labels('suanpan_build_info'),
    movedS: isWaiting ? before.movedS : nowS,
    overloadedS: overloads > before?.overloads ? nowS : before?.overloadedS,
  };
}

/** Keeps a request open that the node answers when it stops. */
async function watchStop() {
  if (watch || stop || document.hidden) return;
  watch = new AbortController();
  let notice;
  do {
    notice = await request('/v1/stop-notice', { signal: watch.signal }).catch(() => null);
  } while (notice?.status === 'running');
  stop = notice && { ...notice, atMs: performance.now() };
  watch = null;
  redraw();
}

// A browser has only six connections to a node, for all of its tabs.
document.addEventListener('visibilitychange', () => document.hidden && watch?.abort());

/** All members; undefined while they load. A member has no status if it does not answer, or has no known address. */
function useMembers({ own, metrics }, isLive) {
  const { data, error } = use('/v1/cluster/members', LIVE_MS);
  return (data || error) && Array.from({ length: own.members }, (_, id) => {
    const known = data?.members[id] ?? {};
    const member = error && isLive ? { address: known.address, fault: error.message } : known;
    return id === own.member ? { id, address: member.address, status: member.status ?? own, metrics }
      : { id, ...member, metrics: new Metrics(member.metrics ?? '') };
  });
}

/** The node as it was last seen. It has no metrics before its first answer. */
export function useNode() {
  const key = useOnce('/v1/key');
  const pulse = key.data ? use('pulse', LIVE_MS, loadPulse) : { error: key.error };
  const isLive = Boolean(pulse.data && !pulse.error && !stop);
  return {
    ...pulse.data, key: key.data, error: pulse.error, stop, isLive,
    members: pulse.data?.own && useMembers(pulse.data, isLive),
    mayAudit: ['audit', 'operate'].includes(key.data?.role),
    mayTransact: ['transact', 'operate'].includes(key.data?.role) && pulse.data?.role !== 'standby',
    mayOperate: key.data?.role === 'operate' && pulse.data?.role !== 'standby',
  };
}

/** Points of the last 10 minutes (step 'second') or 24 hours ('minute'). Loads only the new ones. */
export function useTrends(step) {
  const [everyMs, keptMs] = step === 'second' ? [LIVE_MS, 600e3] : [10 * LIVE_MS, 86400e3];
  return use(`trends ${step}`, everyMs, async ({ points: old } = { points: [] }) => {
    const lastMs = old.at(-1)?.at_ms ?? 0;
    const { recent, points } = await request(`/v1/trends?step=${step}&after_ms=${lastMs}`);
    const nowMs = recent?.at_ms ?? lastMs;
    return { recent, points: [...old, ...points].filter(({ at_ms }) => at_ms > nowMs - keptMs && at_ms <= nowMs) };
  });
}

export const perSecond = (value, point) => value * 1000 / point.duration_ms;
export const sum = (items, value) => items.reduce((total, item) => total + value(item), 0);

/** Current book date; null = before the first day-cut. */
export function bookDate(node) {
  const seconds = node.metrics.get('suanpan_book_date_timestamp_seconds');
  return seconds ? new Date(seconds * 1000).toISOString().slice(0, 10) : null;
}

/** Leader of the newest term; undefined = none is known. */
export const leaderOf = members =>
  members.filter(member => member.status?.role === 'leader').sort((a, b) => b.status.term - a.status.term)[0];
