// First screen: three questions, then traffic, hot accounts, declines and room.
import { use } from './api.js';
import { chart, seriesName } from './chart.js';
import { h } from './dom.js';
import { nameOf } from './names.js';
import { LIVE_MS, perSecond, sum, useTrends } from './node.js';
import { accountLink, bar, button, empty, facts, go, marked, needsAudit, note, panel, table, when } from './parts.js';
import { term } from './terms.js';
import { NONE, bytes, count, currency, decimal, duration, percent, t } from './text.js';
import { balanceAnswer, diskRoom, lossAnswer, speedAnswer, tableRoom, timeLeft } from './verdicts.js';

const HOT_ROWS = 8;
const CHARTED_REASONS = 4;

const inMs = value => `${decimal(value)} ms`;

export function overview(node, { step }) {
  const seconds = useTrends('second');
  const shown = step === 'minute' ? useTrends(step) : seconds;
  const recent = node.isLive ? seconds.data?.recent : undefined;
  const sums = node.mayAudit ? use('/v1/ledgers', LIVE_MS) : {};
  const range = (text, value) => button(text, () => go({ step: value }), { 'aria-pressed': String(step === value) });
  return [
    h('h1.unseen', t('Overview')),
    h('div.grid',
      question(node, t('Do the books balance?'), balanceAnswer(node, sums.error ? null : sums.data?.ledgers)),
      question(node, t('What would I lose now?'), lossAnswer(node)),
      question(node, t('Does it keep up?'), speedAnswer(node, seconds.data))),
    h('div.head', h('h2', t('Traffic')), h('div.switch', range(t('10 minutes')), range(t('24 hours'), 'minute'))),
    h('div.grid',
      trend(t('Payments a second'), shown, recent, decimal, [
        [t('Legs'), point => perSecond(point.payments, point)],
        [t('Orders'), point => perSecond(point.orders, point)],
        [t('Reads'), point => perSecond(point.reads, point)]]),
      times(t('Time to answer'), shown, recent, 'answer_us'),
      node.own ? trend(t('Time to write to disk'), shown, recent, inMs,
        [[t('Log, in each second'), point => perSecond(point.log_write_us ?? 0, point) / 1000]])
        : times(t('Time to write to disk'), shown, recent, 'force_us'),
      panel(t('Hot accounts'), null, node.mayAudit ? when(use('/v1/hot-accounts', 5 * LIVE_MS), hot) : needsAudit()),
      panel(t('Declines a second'), null, when(shown, declines)),
      panel(t('When will it be full?'), null, room(node, seconds.data?.points ?? []))),
  ];
}

/** Old figures prove nothing, so a node that does not answer gets no colour. */
function question(node, title, answer) {
  const [level, words] = node.isLive ? answer.verdict : ['unknown', t('Unknown')];
  return h(`section.panel.question.${level}`,
    h('div.answer', { 'aria-live': 'polite', 'aria-atomic': 'true' }, h('h2', title), h('p.verdict', words)),
    facts(answer.facts.map(fact => fact && (node.isLive ? fact : fact.slice(0, 2)))));
}

function trend(title, source, recent, format, series) {
  const now = value => recent && value(recent) != null ? format(value(recent)) : NONE;
  return panel(title, null,
    h('dl.legend', series.map(([name, value], i) => h('div', h('dt', seriesName(i, name)), h('dd', now(value))))),
    when(source, ({ points }) => points.length > 1 && points.every(point => series[0][1](point) == null)
      ? empty(t('Nothing was measured on this node in this time.')) : chart(title, points, series, format)));
}

const times = (title, source, recent, name) => trend(title, source, recent, inMs,
  ['p99', 'p50'].map(quantile => [quantile, point => point[name] && point[name][quantile] / 1000]));

function hot(sample) {
  if (!sample.accounts.length) {
    return empty(sample.postings ? t('No account stands out.') : t('No postings in the last minute.'));
  }
  const share = account => (account.debits + account.credits) / sample.postings;
  const covered = duration(sample.duration_ms / 1000);
  return [
    table(t('Hot accounts'), sample.accounts.slice(0, HOT_ROWS), [
      [t('Account'), account => accountLink(account.id)],
      [t('Code'), account => [h('bdi.short', nameOf('account_codes', account.code) ?? account.code),
        h('small', ' ', currency(account.ledger))]],
      [t('Share'), account => h('div.share', bar(share(account) / share(sample.accounts[0]), t('Share')),
        `${decimal(100 * share(account))}%`)],
      [t('Postings/s'), account => decimal(perSecond(account.debits + account.credits, sample)), 'number']]),
    note(sample.exact ? t('All postings of the last {0}.', covered) : t('From a sample of the last {0}.', covered)),
  ];
}

function declines({ points }) {
  const reasons = [...new Set(points.flatMap(point => Object.keys(point.declines)))]
    .map(name => ({ name, total: sum(points, point => point.declines[name] ?? 0) })).sort((a, b) => b.total - a.total);
  if (!reasons.length) return empty(t('No declines in this time.'));
  return [
    chart(t('Declines a second'), points, reasons.slice(0, CHARTED_REASONS)
      .map(({ name }) => [term(name), point => perSecond(point.declines[name] ?? 0, point)]), decimal),
    table(t('Reason'), reasons, [
      [t('Reason'), ({ name }, i) => h('span', { title: name }, seriesName(i, term(name)))],
      [t('Total'), ({ total }) => count(total), 'number']]),
  ];
}

function room(node, points) {
  const disk = diskRoom(node);
  const row = (name, { used, size, leftS, level }, format) => h('li',
    h('span', name, h('small', ' ', t('{0} of {1}', format(used), format(size)))),
    h('b', marked(level, timeLeft(node, leftS))), bar(used / size, `${name} ${percent(used / size)}`, level));
  return [
    h('ul.room', disk && row(t('Disk'), disk, bytes),
      tableRoom(node, points).map(rows => row(term(rows.name), rows, count))),
    note(t('Disk: rate of the last 10 minutes. Tables: of the last one.')),
  ];
}
