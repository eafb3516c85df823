// Fills a page's log lists, and follows the logs while the page is visible.
// @ts-check
import { BLOCKED, connect } from './socket.js';

const MAX_LINES = 5000;
const LANES = 8;
const GAP_SECONDS = 10;
const DAY_SECONDS = 86400;
const RETRY_MS = 2000;
/** An election is over within this number of attempts. */
const QUIET_RETRIES = 5;
const NEAR_BEGIN_PX = 200;
const NEAR_END_PX = 40;

/**
 * A line, or something about the lines. A piece of text has its classes, and whether the search has found it.
 * @typedef {{ place?: string, time?: string, who?: string, text?: [string, string, number][], error?: boolean, near?: boolean,
 *   apart?: boolean, end?: string, warning?: string, interrupted?: string, left?: number, older?: boolean }} Line
 */

/** @type {Map<string, AbortController>} */
const readers = new Map();

/**
 * The state of the logs page: `older` and `newer` say whether there are such lines that are not loaded; `tasks` are in
 * the order of their lanes. It also holds the part that their names have in common.
 */
const log = {
  address: '',
  stack: '',
  paused: false,
  loading: false,
  older: false,
  newer: false,
  read: false,
  interruptions: 0,
  /** @type {string[]} */
  tasks: [],
  /** @type {Set<string>} */
  warnings: new Set(),
};

const key = () => ({ 'Muster-Key': localStorage.getItem('muster-key') || 'none' });
const follows = () => document.querySelector('[data-pause]') !== null;
const words = () => document.getElementById('logs')?.dataset.words || '';

/** @param {string} tag @param {string} text @param {string} [name] */
function element(tag, text, name) {
  const made = document.createElement(tag);
  made.textContent = text;
  if (name) made.className = name;
  return made;
}

/** @param {string} who */
function lane(who) {
  if (!log.tasks.includes(who)) log.tasks.push(who);
  return (log.tasks.indexOf(who) % LANES) + 1;
}

/** @param {Line} line @param {boolean} lanes */
function row(line, lanes) {
  const item = document.createElement('li');
  const who = line.who || '';
  if (lanes) item.append(element('i', '', `lane n${lane(who)} ${line.end || ''}`));
  item.append(element('time', line.time || ''));
  if (lanes) item.append(element('span', who.startsWith(log.stack) ? who.slice(log.stack.length) : who, 'task'));
  const text = document.createElement('span');
  for (const [piece, css, hit] of line.text || []) {
    text.append(css || hit ? element(hit ? 'mark' : 'span', piece, css) : piece);
  }
  item.append(text);
  item.className = `${line.error ? 'err' : ''} ${line.near || line.end ? 'context' : ''}`.trim();
  item.dataset.place = line.place;
  item.toggleAttribute('data-apart', !!line.apart);
  if (line.end) item.dataset.end = line.who;
  return item;
}

/** @param {Element | null} item */
const placeOf = item => (item instanceof HTMLElement && item.dataset.place) || '';
/** @param {Element} item */
const seconds = item => Number(placeOf(item).slice(0, 22));

/** @param {number} gap in seconds */
function later(gap) {
  if (gap < 60) return `${Math.round(gap)} s later`;
  return gap < 3600 ? `${Math.round(gap / 60)} min later` : `${Math.round(gap / 3600)} h later`;
}

/**
 * Inserts a separator before a line: always for a new day, and in search results also for skipped lines and for a gap
 * of some seconds.
 * @param {Element | null} item
 */
function separate(item) {
  if (!item || !placeOf(item) || !document.getElementById('log')) return;
  if (item.previousElementSibling?.matches('.separator:not([data-place])')) item.previousElementSibling.remove();
  const above = placeOf(item.previousElementSibling) ? item.previousElementSibling : null;
  const day = Math.floor(seconds(item) / DAY_SECONDS);
  const dayAbove = Math.floor((above ? seconds(above) : Date.now() / 1000) / DAY_SECONDS);
  const gap = above ? seconds(item) - seconds(above) : 0;
  if (day !== dayAbove) item.before(element('li', new Date(seconds(item) * 1000).toISOString().slice(0, 10), 'separator'));
  else if (words() && gap >= GAP_SECONDS) item.before(element('li', later(gap), 'separator'));
  else if (above && item.hasAttribute('data-apart')) item.before(element('li', 'lines without a match', 'separator'));
}

/**
 * Inserts a line at its position. The lines of one task arrive in order, but those of different tasks do not.
 * @param {Element | DocumentFragment} list
 * @param {HTMLElement} item
 */
function put(list, item) {
  let above = list.lastElementChild;
  while (above && !above.matches('.lanes') && (!placeOf(above) || placeOf(above) > placeOf(item))) {
    above = above.previousElementSibling;
  }
  if (item.dataset.end && placeOf(above) === placeOf(item)) return;
  if (above) above.after(item);
  else list.prepend(item);
  if (!(list instanceof Element) || list.matches('.log')) {
    let below = item.nextElementSibling;
    while (below && !placeOf(below)) below = below.nextElementSibling;
    separate(item);
    separate(below);
  }
}

/** The head of the list: a number for each lane. */
function updateHeader() {
  const count = Math.max(1, Math.min(LANES, log.tasks.length));
  const head = element('li', '', 'lanes');
  const numbers = element('span', '', 'lane-numbers');
  for (let i = 1; i <= count; i++) numbers.append(element('span', String(i)));
  head.append(numbers, element('span', 'UTC', 'utc'), element('span', 'Task'), element('span', ''));
  const list = document.getElementById('log');
  if (!list) return;
  list.className = `log l${count}`;
  if (list.firstElementChild?.matches('.lanes')) list.firstElementChild.replaceWith(head);
  else list.prepend(head);
}

/** Writes into the page's first sentence what was found and what is missing. Polls reset that sentence. */
function updateSummary() {
  const list = document.getElementById('log');
  const main = document.getElementById('main');
  const sentence = main?.querySelector('.sentence > .mark + *');
  const state = document.querySelector('#log-state span');
  if (!list || !main || !sentence || !state) return;
  if (log.read && words()) {
    const found = list.querySelectorAll(':scope > [data-place]:not(.context, .separator)').length;
    const lines = found === 1 ? 'line' : 'lines';
    const count = found ? `${log.older ? 'The newest ' : ''}${found} ${lines}` : 'No line';
    sentence.textContent = `${count} ${words()}.`;
    main.dataset.title = `${count} ${words()}${(main.dataset.title || '').replace(/^.* · /, ' · ')}`;
  }
  if (log.warnings.size) {
    document.getElementById('explanation')?.replaceChildren(`Lines are missing: ${[...log.warnings].join(', ')}.`);
    main.dataset.mark = 'warn';
    const mark = main.querySelector('.sentence > .mark');
    if (mark) mark.className = 'mark warn';
  }
  const button = document.querySelector('[data-pause]');
  if (button?.firstChild) button.firstChild.textContent = log.paused ? 'Continue ' : 'Pause ';
  let now = follows() ? 'New lines appear here.' : 'These are the last lines of that time.';
  if (!log.read) now = 'Reading …';
  if (log.paused) now = 'Paused. New lines wait.';
  if (state.textContent !== now) state.textContent = now;
  const mark = document.querySelector('#log-state .mark');
  if (mark) mark.className = `mark ${log.paused || (log.read && !follows()) ? 'off' : 'run'}`;
}

/**
 * Shows the lines that existed when reading began.
 * @param {HTMLElement} list
 * @param {Line[]} lines
 * @param {Set<string>} warnings
 */
function begin(list, lines, warnings) {
  const lanes = list.id === 'log';
  if (lanes) {
    const tasks = new Set(lines.map(line => line.who || ''));
    log.tasks = [...tasks].sort((one, other) => one.localeCompare(other, 'en', { numeric: true }));
    const stack = /^[^_]+_/.exec(log.tasks[0] || '')?.[0] || '';
    log.stack = log.tasks.every(task => task.startsWith(stack)) ? stack : '';
  }
  const page = document.createDocumentFragment();
  for (const line of lines) put(page, row(line, lanes));
  list.replaceChildren(page);
  const textContent = warnings.size ? `Its log cannot be read: ${[...warnings].join(', ')}.` : 'Its log is empty.';
  if (!lanes && lines.every(line => line.end)) list.replaceChildren(Object.assign(document.createElement('li'), { textContent, className: 'note' }));
}

/**
 * Scrolls to the end, and limits the lines to a number that a browser can handle.
 * @param {HTMLElement} list
 */
function trimAndScroll(list) {
  if (list.id !== 'log') return;
  while (list.childElementCount > MAX_LINES) {
    list.children[1].remove();
    log.older = true;
  }
  if (log.tasks.length && list.querySelectorAll('.lane-numbers span').length !== Math.min(LANES, log.tasks.length)) updateHeader();
  if (!log.paused) list.scrollTop = list.scrollHeight;
  updateSummary();
}

/**
 * @param {Response} answer
 * @param {(lines: Line[]) => void} take
 */
async function lines(answer, take) {
  if (!answer.ok || !answer.body) {
    log.warnings.add((await answer.json()).message);
    updateSummary();
    return;
  }
  const text = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  const parse = parser(take);
  for (let part = await text.read(); !part.done; part = await text.read()) parse(part.value);
}

/**
 * @param {(lines: Line[]) => void} take
 * @returns {(text: string) => void} takes the text in pieces, which may end within a line
 */
function parser(take) {
  let rest = '';
  return text => {
    const parts = (rest + text).split('\n');
    rest = parts.pop() || '';
    take(parts.filter(part => part).map(part => JSON.parse(part)));
  };
}

/**
 * Follows new lines over a WebSocket. If none can be opened, reads the lines that are there, and says why no more come.
 * @param {string} address
 * @param {AbortSignal} signal
 * @param {(lines: Line[]) => void} take
 */
async function live(address, signal, take) {
  const socket = await connect(address).catch(error => String(error.message));
  if (typeof socket === 'string') {
    const answer = await fetch(address.replace('follow=1&', ''), { signal, headers: key() });
    if (answer.ok && socket === BLOCKED) take([{ warning: `those of the last seconds. ${BLOCKED}` }]);
    return lines(answer, take);
  }
  const decoder = new TextDecoder();
  const parse = parser(take);
  socket.onmessage = ({ data }) => parse(decoder.decode(data, { stream: true }));
  signal.addEventListener('abort', () => socket.close());
  if (signal.aborted) socket.close();
  await new Promise(resolve => socket.addEventListener('close', resolve));
}

/**
 * @param {HTMLElement} list
 * @param {string} address
 * @param {AbortSignal} signal
 */
async function read(list, address, signal) {
  /** @type {Line[] | undefined} */
  let page = [];
  /** @type {Set<string>} */
  const warnings = new Set();
  /** @param {Line[]} all */
  const take = all => {
    if (signal.aborted) return;
    for (const line of all) {
      if (line.interrupted) {
        if (list.id === 'log' && ++log.interruptions >= QUIET_RETRIES) log.warnings.add('the managers have no leader');
        updateSummary();
        // The lines that are shown stay until the next reader replaces them.
        throw new Error(line.interrupted);
      }
      if (line.warning) warnings.add(line.warning);
      else if (line.older !== undefined) {
        begin(list, page || [], warnings);
        page = undefined;
        if (list.id === 'log') Object.assign(log, { older: line.older, newer: false, read: true, interruptions: 0 });
      } else if (line.left) {
        const note = element('li', `${line.left.toLocaleString('en')} lines left out`, 'separator');
        note.dataset.place = `${placeOf(list.lastElementChild)}~`;
        list.append(note);
      } else if (page) page.push(line);
      else put(list, row(line, list.id === 'log'));
    }
    if (list.id === 'log') log.warnings = warnings;
    if (all.length) trimAndScroll(list);
  };
  if (address.includes('?follow=1&')) await live(address, signal, take);
  else await lines(await fetch(address, { signal, headers: key() }), take);
}

/** Loads older lines above the oldest one, and keeps the scroll position. */
async function readOlder() {
  const list = document.getElementById('log');
  const oldest = placeOf(list?.querySelector(':scope > [data-place]') || null);
  if (!list || !oldest || !log.older || log.loading) return;
  log.loading = true;
  const { address } = log;
  /** @type {Line[]} */
  const page = [];
  try {
    const before = `${address.replace('follow=1&', '')}&before=${encodeURIComponent(oldest)}`;
    await lines(await fetch(before, { headers: key() }), all => page.push(...all));
    if (page.some(line => line.interrupted)) return;
    if (address !== log.address || placeOf(list.querySelector(':scope > [data-place]')) !== oldest) return;
    const older = document.createDocumentFragment();
    const height = list.scrollHeight;
    for (const line of page) {
      if (line.older !== undefined) log.older = line.older;
      else if (line.place && line.place < oldest) put(older, row(line, true));
    }
    const first = list.querySelector(':scope > [data-place]');
    list.firstElementChild?.after(older);
    separate(first);
    list.scrollTop += list.scrollHeight - height;
    for (const line of page) if (line.place && line.place > oldest) put(list, row(line, true));
    while (list.childElementCount > MAX_LINES) {
      list.lastElementChild?.remove();
      log.newer = true;
    }
    updateHeader();
    updateSummary();
    // If the user is at the top again by then, no scroll event will fire.
    requestAnimationFrame(() => list.scrollTop < NEAR_BEGIN_PX && readOlder());
  } finally {
    log.loading = false;
  }
}

/** Starts readers for the lists that are on the page now, and stops the others. */
function follow() {
  const wanted = new Set();
  for (const list of document.querySelectorAll('[data-lines]')) {
    if (!(list instanceof HTMLElement) || document.hidden) continue;
    const address = list.dataset.lines || '';
    if (list.id === 'log' && address !== log.address) {
      Object.assign(log, { address, paused: false, older: false, read: false, warnings: new Set() });
    }
    if (list.id === 'log' && log.paused) continue;
    wanted.add(address);
    if (readers.has(address)) continue;
    const reader = new AbortController();
    readers.set(address, reader);
    const again = () => {
      if (reader.signal.aborted) return;
      reader.abort();
      readers.delete(address);
      setTimeout(follow, RETRY_MS);
    };
    // A stream of new lines ends only if its manager has stopped or is no longer the leader.
    read(list, address, reader.signal).then(() => list.id === 'log' && follows() && again(), again);
  }
  for (const [address, reader] of readers) {
    if (wanted.has(address)) continue;
    reader.abort();
    readers.delete(address);
  }
  updateSummary();
}

/** @param {boolean} paused */
function pause(paused) {
  if (!follows() || log.paused === paused) return;
  log.paused = paused;
  follow();
}

async function download() {
  const answer = await fetch(`${log.address}&download=1`, { headers: key() });
  if (!answer.ok) {
    log.warnings.add((await answer.json()).message);
    return updateSummary();
  }
  const link = document.createElement('a');
  link.href = URL.createObjectURL(await answer.blob());
  link.download = 'muster-logs.txt';
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), RETRY_MS);
}

document.addEventListener('shown', follow);
document.addEventListener('visibilitychange', follow);
document.addEventListener('scroll', event => {
  const list = event.target;
  if (!(list instanceof HTMLElement) || list.id !== 'log') return;
  const atEnd = list.scrollTop + list.clientHeight >= list.scrollHeight - NEAR_END_PX;
  pause(!atEnd);
  if (atEnd && log.newer && !log.loading) {
    readers.get(log.address)?.abort();
    readers.delete(log.address);
    follow();
  } else if (list.scrollTop < NEAR_BEGIN_PX && !atEnd) {
    readOlder();
  }
}, true);
document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  if (target.closest('[data-pause]')) pause(!log.paused);
  if (target.closest('[data-download]')) download();
});
document.addEventListener('keydown', event => {
  const target = /** @type {Element} */ (event.target);
  const single = document.getElementById('single');
  if (event.key !== ' ' || !follows() || !target.matches('body, #log') || (single instanceof HTMLInputElement && !single.checked)) return;
  event.preventDefault();
  pause(!log.paused);
});

// A checkbox takes effect immediately. An option that is on by default appears in the address only when it is off.
document.addEventListener('change', event => {
  const box = event.target;
  if (box instanceof HTMLInputElement && box.type === 'checkbox' && box.form?.matches('[data-query]')) box.form.requestSubmit();
});
document.addEventListener('formdata', event => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  for (const box of form.querySelectorAll('input[data-off]')) {
    if (box instanceof HTMLInputElement && !box.checked) event.formData.set(box.name, 'off');
  }
});
