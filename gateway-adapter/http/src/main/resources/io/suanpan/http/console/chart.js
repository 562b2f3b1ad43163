// Charts over time, by uPlot. Each has its figures beside it as text, for screen readers too.
import { h } from './dom.js';
import { empty } from './parts.js';
import { NONE, localTime, t } from './text.js';

const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });
const colour = name => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

class TrendChart extends HTMLElement {
  #resizes = new ResizeObserver(() => this.#plot?.setSize(this.#size()));
  #tip = h('span.tip');
  #plot;
  #look;

  connectedCallback() {
    this.#resizes.observe(this);
    this.show(this.model);
  }

  disconnectedCallback() {
    this.#resizes.disconnect();
    this.#plot.destroy();
  }

  show(model) {
    const look = `${model.names} ${document.documentElement.dataset.theme}`;
    const isNew = model.points !== this.model.points;
    this.model = model;
    if (look !== this.#look) {
      this.#look = look;
      this.#plot?.destroy();
      this.#plot = new uPlot(this.#options(), model.data(), this);
      this.append(this.#tip);
    } else if (isNew) {
      this.#plot.setData(model.data());
    }
  }

  #size() {
    return { width: this.clientWidth, height: this.clientHeight };
  }

  #options() {
    const axis = { stroke: colour('soft'), font: `11px ${colour('font')}`, ticks: { show: false } };
    const clock = (plot, times, index, space, step) => times.map(ms => localTime(ms).slice(11, step < 60000 ? 19 : 16));
    return {
      ...this.#size(), ms: 1, padding: [8, 22, 0, 0], legend: { show: false },
      cursor: { y: false, drag: { x: false } },
      scales: { y: { range: (plot, least, most) => [0, most * 1.15 || 1] } },
      axes: [
        { ...axis, size: 22, space: 80, grid: { show: false }, values: clock },
        { ...axis, size: 38, space: 28, grid: { stroke: colour('line'), width: 1 },
          values: (plot, values) => values.map(COMPACT.format) }],
      series: [{}, ...this.model.names.map((name, i) => ({
        stroke: colour(`series${i}`), fill: `${colour(`series${i}`)}16`, width: 1.75,
        points: { show: false, size: 4, filter: lonePoints },
      }))],
      hooks: { setCursor: [plot => this.#point(plot)] },
    };
  }

  #point({ data, cursor: { idx } }) {
    const { names, format } = this.model;
    this.#tip.textContent = data[0][idx] == null ? '' : [localTime(data[0][idx]).slice(11, 19),
      ...names.map((name, i) => `${name}: ${data[i + 1][idx] == null ? NONE : format(data[i + 1][idx])}`)].join('\n');
  }
}
customElements.define('trend-chart', TrendChart);

/** Values without neighbours, which no line would show. */
const lonePoints = ({ data }, series) => data[series]
  .flatMap((value, i, all) => value != null && all[i - 1] == null && all[i + 1] == null ? [i] : []);

/** Chart of series of [name, value of a point]. A time without points, such as a restart, is a gap. */
export function chart(label, points, series, format) {
  if (points.length < 2) return empty(t('The node is collecting the first figures.'));
  const data = () => {
    const all = points.flatMap((point, i) => {
      const startMs = point.at_ms - point.duration_ms;
      return startMs > points[i - 1]?.at_ms ? [{ at_ms: startMs }, point] : [point];
    });
    return [all.map(point => point.at_ms),
      ...series.map(([, value]) => all.map(point => point.duration_ms ? value(point) ?? null : null))];
  };
  const model = { points, data, format, names: series.map(([name]) => name) };
  return Object.assign(h('trend-chart', { role: 'img', 'aria-label': label }), { model });
}

/** Name of a series, with its colour. */
export const seriesName = (index, name) => h(`span.series.series${index}`, name);
