// Draws the charts of charts.jte with uPlot. The page has all values as text, so this only places them.
// @ts-check
import { local, utcText } from './times.js';

/** @typedef {import('./vendor/uplot.min.js').default} Plot */
/** @typedef {typeof import('./vendor/uplot.min.js').default} Library */
/** @typedef {{ plot: Plot, source: string }} Drawn */

const TICK_SECONDS = [300, 600, 1200, 1800, 10800, 21600, 43200];
/** @type {Map<HTMLElement, Drawn>} */
const drawn = new Map();
/** @type {Promise<Library> | undefined} */
let library;
/** The step under the cursor, or -1. A page has one panel. */
let cursor = -1;

/**
 * @param {ParentNode} parent
 * @param {string} selector
 */
function all(parent, selector) {
  return /** @type {HTMLElement[]} */ ([...parent.querySelectorAll(selector)]);
}

/** @param {HTMLElement} line its entry in the legend */
function texts(line) {
  return (line.dataset.values || '').split(' ');
}

/** @param {string} text such as 0.2%, <1, or a dash for a gap */
function number(text) {
  const value = text.startsWith('<') ? 0 : parseFloat(text);
  return Number.isNaN(value) ? null : value;
}

/** @param {Element} element */
function colour(element) {
  return getComputedStyle(element).color;
}

/**
 * Round values from zero, and the top of the axis: the highest limit, unless a value is above it.
 * @param {number} largest
 * @param {number} limit
 */
function scale(largest, limit) {
  const most = Math.max(largest, limit);
  const power = 10 ** Math.floor(Math.log10(most / 3));
  const step = power * ([1, 2, 2.5, 5].find(factor => factor * power * 3 >= most) || 10);
  const top = Number((limit >= largest ? limit : Math.ceil(most / step - 1e-9) * step).toPrecision(3));
  const below = [0, 1, 2, 3].map(i => i * step).filter(tick => tick < top * 0.85);
  return { top, ticks: [...below, top].map(tick => Number(tick.toPrecision(3))) };
}

/**
 * A line. The first one has an area below it, and values without neighbours are dots.
 * @param {HTMLElement} line
 * @param {(number | null)[]} values
 */
function series(line, values) {
  const stroke = colour(all(line, 'i')[0]);
  const alone = values.flatMap((value, i) => value !== null && (values[i - 1] ?? values[i + 1] ?? null) === null ? [i] : []);
  const fill = (/** @type {Plot} */ plot) => {
    const fade = plot.ctx.createLinearGradient(0, plot.bbox.top, 0, plot.bbox.top + plot.bbox.height);
    for (const [stop, alpha] of [0.14, 0.01].entries()) fade.addColorStop(stop, stroke.replace(/^rgb\((.*)\)$/, `rgba($1, ${alpha})`));
    return fade;
  };
  return {
    stroke,
    width: line.matches('.soft') ? 1.25 : 1.75,
    fill: line.matches(':first-child') ? fill : undefined,
    points: { show: false, filter: alone, size: 5, fill: stroke },
  };
}

/**
 * Adds the limits, the marks and their shades. They are elements, so that the style sheet has their look.
 * @param {Plot} plot
 * @param {HTMLElement} figure
 * @param {number} top
 * @param {number[]} span the times at both edges
 */
function annotate(plot, figure, top, [from, to]) {
  const add = (/** @type {string} */ className, /** @type {object} */ style) => {
    const element = Object.assign(document.createElement('div'), { className });
    Object.assign(element.style, style);
    return plot.over.appendChild(element);
  };
  const place = (/** @type {string | undefined} */ second) => 100 * Math.min(1, Math.max(0, (Number(second) - from) / (to - from)));
  for (const level of all(figure, '[data-level]')) {
    add('level ' + level.className, { bottom: 100 * Number(level.dataset.level) / top + '%' });
  }
  const marks = all(figure.closest('.flush') || figure, '[data-at]').map(mark => {
    const left = place(mark.dataset.at);
    const event = add('event ' + mark.dataset.state, { left: left + '%', width: place(mark.dataset.until) - left + '%' });
    const label = Object.assign(document.createElement('span'), { textContent: all(mark, 'a')[0].textContent });
    event.append(all(mark, '.mark')[0].cloneNode(), label);
    return { label, x: event.getBoundingClientRect().left };
  });
  // From the newest on, each label stands right of its mark, or else left of it, or is left to the footer.
  let free = plot.over.getBoundingClientRect().right + 8;
  for (const [i, { label, x }] of [...marks.entries()].reverse()) {
    label.classList.toggle('before', label.getBoundingClientRect().right > free);
    const box = label.getBoundingClientRect();
    const covered = i + 1 < marks.length && marks[i + 1].x - x < 6;
    label.hidden = covered || box.right > free || box.left < (i ? marks[i - 1].x + 6 : figure.getBoundingClientRect().left);
    free = Math.min(free, x - 8, label.hidden ? free : box.left - 4);
  }
}

/**
 * @param {Library} uPlot
 * @param {HTMLElement} panel
 * @param {HTMLElement} figure
 * @param {HTMLElement} target
 */
function draw(uPlot, panel, figure, target) {
  const [range, step, end, edge] = ['range', 'step', 'end', 'edge'].map(name => Number(panel.dataset[name]));
  const times = Array.from({ length: range / step }, (_, i) => Math.min(edge, end - range + (i + 1) * step));
  const span = [times[0], edge];
  // Later lines cover earlier ones.
  const lines = [...all(figure, '.soft[data-values]'), ...all(figure, '[data-values]:not(.soft)')];
  const values = lines.map(line => texts(line).map(number));
  const limit = Math.max(0, ...all(figure, '[data-level]').map(level => Number(level.dataset.level)));
  const { top, ticks } = scale(Math.max(Number(figure.dataset.minTop), ...values.flat().map(Number)), limit);
  const labels = ticks.map(tick => (tick >= 10000 ? tick / 1000 + (figure.dataset.word === 'ms' ? ' s' : 'k') : tick) + (tick ? figure.dataset.suffix || '' : ''));
  const every = TICK_SECONDS.find(seconds => seconds / range * (target.clientWidth - 40) >= 56) || range;
  const behind = new Date(edge * 1000).getTimezoneOffset() * 60;
  const hours = Array.from({ length: range / every + 1 }, (_, i) => (Math.ceil((span[0] - behind) / every) + i) * every + behind).filter(time => time <= edge);
  const style = getComputedStyle(target);
  const axis = { stroke: style.color, font: '11px ' + style.fontFamily, ticks: { show: false }, gap: 6 };
  const plot = new uPlot({
    width: target.clientWidth,
    height: target.clientHeight,
    padding: [22, 14, 0, 0],
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, points: { size: 6 } },
    scales: { x: { time: false, range: span }, y: { range: [0, top] } },
    axes: [
      { ...axis, size: 24, grid: { show: false }, splits: () => hours, values: () => hours.map(time => local(time * 1000).clock.slice(0, 5)) },
      { ...axis, size: 44, grid: { stroke: style.borderTopColor, width: 1 }, splits: () => ticks, values: () => labels },
    ],
    series: [{}, ...(lines.length ? lines.map((line, i) => series(line, values[i])) : [{}])],
    hooks: { ready: [(/** @type {Plot} */ ready) => { annotate(ready, figure, top, span); showCursor(); }] },
  }, [times, ...(lines.length ? values : [times.map(() => null)])], target);
  plot.over.addEventListener('mousemove', () => moveCursor(plot.cursor.idx ?? -1));
  plot.over.addEventListener('mouseleave', () => moveCursor(-1));
  return plot;
}

/** @param {number} step */
function moveCursor(step) {
  cursor = step;
  showCursor();
}

/** Puts the cursor on the same step in all charts, and that step's values in their legends. */
function showCursor() {
  for (const [target, { plot }] of drawn) {
    const figure = target.closest('figure') || target;
    const time = plot.data[0][cursor];
    plot.setCursor(time ? { left: Math.max(0, plot.valToPos(time, 'x')), top: 1 } : { left: -10, top: -10 });
    all(figure, 'time').forEach(element => { element.textContent = time ? utcText(time * 1000) : ''; });
    for (const line of all(figure, '[data-values]')) {
      all(line, 'b')[0].textContent = (time ? texts(line)[cursor] : line.dataset.latest) || '';
    }
  }
}

/** Loads uPlot and its style sheet, which pages without charts do not need. */
async function load() {
  const base = /** @type {HTMLLinkElement} */ (all(document, 'link[rel=stylesheet]')[0]).href;
  const parts = [
    Object.assign(document.createElement('link'), { rel: 'stylesheet', href: new URL('vendor/uplot.css', base).href }),
    Object.assign(document.createElement('script'), { src: new URL('vendor/uplot.min.js', base).href }),
  ];
  document.head.append(...parts);
  await Promise.all(parts.map(part => new Promise(done => { part.onload = part.onerror = done; })));
  return /** @type {Library} */ (/** @type {any} */ (globalThis).uPlot);
}

/** Draws the charts whose values, size or colours have changed, and frees those that have left the page. */
async function update() {
  // Polls reset the legends, which must not show even for a moment.
  showCursor();
  if (!drawn.size && !document.querySelector('.charts')) return;
  library ??= load();
  const uPlot = await library;
  if (!uPlot) {
    // The manager did not respond. The next poll tries again.
    library = undefined;
    return;
  }
  const [panel] = all(document, '.charts');
  const sources = new Map(all(document, '.charts .plot').map(target => [target, JSON.stringify([
    target.clientWidth,
    colour(target),
    panel.dataset,
    all(target.closest('figure') || target, 'li').map(line => [line.className, line.dataset]),
    all(panel.parentElement || panel, '[data-at]').map(mark => [mark.dataset, mark.textContent]),
  ])]));
  for (const [target, { plot, source }] of drawn) {
    if (sources.get(target) !== source || plot.root.parentElement !== target) {
      plot.destroy();
      drawn.delete(target);
    }
  }
  for (const [target, source] of sources) {
    if (!drawn.has(target)) drawn.set(target, { plot: draw(uPlot, panel, target.closest('figure') || target, target), source });
  }
  if (!panel) cursor = -1;
}

document.addEventListener('keydown', event => {
  const count = [...drawn.values()][0]?.plot.data[0].length;
  if (!count || !(event.target instanceof Element) || !event.target.matches('.charts') || event.altKey) return;
  const from = cursor < 0 ? count : cursor;
  const to = { ArrowLeft: Math.max(0, from - 1), ArrowRight: Math.min(count - 1, from + 1), Home: 0, End: count - 1, Escape: -1 }[event.key];
  if (to === undefined) return;
  event.preventDefault();
  moveCursor(to);
});
document.addEventListener('focusout', event => {
  if (event.target instanceof Element && event.target.matches('.charts')) moveCursor(-1);
});
document.addEventListener('shown', update);
new ResizeObserver(update).observe(document.documentElement);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', update);
