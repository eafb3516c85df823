// Fills a page's log lists, and follows the logs while the page is visible.
// @ts-check
import { lines, live } from './log-stream.js';
import { sessionHeader } from './session.js';
import { local, localText, typedInUtc } from './times.js';

const MAX_LINES = 5000;
const MAX_NAME = 32;
const GAP_SECONDS = 10;
const RETRY_MS = 2000;
/** An election is over within this number of attempts. */
const QUIET_RETRIES = 5;
const NEAR_BEGIN_PX = 200;
const NEAR_END_PX = 40;

/** @typedef {import('./log-stream.js').Line} Line */

/** The reader of each list. @type {Map<HTMLElement, { address: string, stop: AbortController }>} */
const readers = new Map();

/**
 * The state of the main list, `#log`. `older` and `newer` say whether there are such lines that are not loaded, `end` is
 * where the script last scrolled to, and `width` is the length of the longest name.
 * @param {HTMLElement | null} list
 */
const freshState = list => ({
  list,
  address: list?.dataset.lines || '',
  paused: false,
  loading: false,
  older: false,
  newer: false,
  read: false,
  end: 0,
  width: 0,
  interruptions: 0,
  /** @type {Set<string>} */
  warnings: new Set(),
});
let log = freshState(null);

const follows = () => document.querySelector('[data-pause]') !== null;
const words = () => localText(document.getElementById('logs')?.dataset.words || '');

/** @param {string} tag @param {string} text @param {string} [name] */
function element(tag, text, name) {
  const made = document.createElement(tag);
  made.textContent = text;
  if (name) made.className = name;
  return made;
}

/**
 * A task's name. A long one keeps its end, which has the slot. All names take the room of the longest.
 * @param {string} who
 */
function taskName(who) {
  const name = element('span', who.length > MAX_NAME ? `…${who.slice(1 - MAX_NAME)}` : who, 'task');
  if (who.length > MAX_NAME) name.title = who;
  if (Math.min(who.length, MAX_NAME) > log.width) {
    log.width = Math.min(who.length, MAX_NAME);
    log.list?.style.setProperty('--name', `${log.width}ch`);
  }
  return name;
}

/** @param {Line} line @param {boolean} named */
function row(line, named) {
  const item = document.createElement('li');
  const time = element('time', line.time ? local(parseInt(line.place || '', 10) * 1000).clock + line.time.slice(8) : '');
  time.title = `${line.time} UTC`;
  item.append(time);
  if (named) item.append(taskName(line.who || ''));
  const text = document.createElement('span');
  if (named && line.end) text.append(element('i', '', `mark ${line.end}`), ' ');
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
  const day = local(seconds(item) * 1000).day;
  const dayAbove = local(above ? seconds(above) * 1000 : Date.now()).day;
  const gap = above ? seconds(item) - seconds(above) : 0;
  if (day !== dayAbove) item.before(element('li', day, 'separator'));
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
  while (above && (!placeOf(above) || placeOf(above) > placeOf(item))) {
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

/** Says below the main list what was found, what is missing, and whether more will come. */
function updateState() {
  const state = document.querySelector('#log-state span');
  const mark = document.querySelector('#log-state .mark');
  if (!log.list || !state || !mark) return;
  const parts = [];
  if (log.read && words()) {
    const found = log.list.querySelectorAll(':scope > [data-place]:not(.context, .separator)').length;
    const count = `${log.older ? 'The newest ' : ''}${found} ${found === 1 ? 'line' : 'lines'}`;
    parts.push(`${found ? count : 'No line'} ${words()}.`);
  }
  if (log.warnings.size) parts.push(`Lines are missing: ${[...log.warnings].join(', ')}.`);
  if (log.paused) parts.push('Paused. New lines wait.');
  else if (!log.read) parts.push('Reading…');
  else parts.push(follows() ? 'New lines appear here.' : 'These are the last lines of that time.');
  if (state.textContent !== parts.join(' ')) state.textContent = parts.join(' ');
  mark.className = `mark ${log.warnings.size ? 'warn' : log.paused || (log.read && !follows()) ? 'off' : 'run'}`;
  const button = document.querySelector('[data-pause]');
  if (button?.firstChild) button.firstChild.textContent = log.paused ? 'Continue ' : 'Pause ';
}

/**
 * Shows the lines that existed when reading began.
 * @param {HTMLElement} list
 * @param {Line[]} lines
 * @param {Set<string>} warnings
 */
function begin(list, lines, warnings) {
  const main = list === log.list;
  const page = document.createDocumentFragment();
  const hasText = (/** @type {Line} */ line) => !line.end && line.text?.some(([piece]) => piece.trim());
  // Many programs end their output with a blank line.
  for (const line of list.matches('.last-line') ? lines.filter(hasText) : lines) put(page, row(line, main));
  list.replaceChildren(page);
  const note = warnings.size ? `Its log cannot be read: ${[...warnings].join(', ')}.` : 'Its log is empty.';
  if (!main && !lines.some(hasText)) list.replaceChildren(element('li', note, 'note'));
}

/**
 * Scrolls to the end, and limits the lines to a number that a browser can handle.
 * @param {HTMLElement} list
 */
function trimAndScroll(list) {
  while (list.childElementCount > MAX_LINES) {
    list.firstElementChild?.remove();
    if (list === log.list) log.older = true;
  }
  if (list !== log.list) return;
  list.scrollTop = list.scrollHeight;
  log.end = list.scrollTop;
  updateState();
}

/** @param {HTMLElement} list */
const isAtEnd = list => list.scrollTop + list.clientHeight >= list.scrollHeight - NEAR_END_PX;

/**
 * Acts on where the user has scrolled to: pauses above the end, and loads older lines near the top. Scroll events are
 * not enough for this. They come a frame late, when a new line may have moved the list back, and none comes while the
 * list stays at its top.
 */
function checkPosition() {
  const { list } = log;
  if (!list || !log.read || isAtEnd(list)) return;
  if (list.scrollTop < log.end) pause(true);
  if (list.scrollTop < NEAR_BEGIN_PX) readOlder(list);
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
    if (list === log.list) checkPosition();
    if (signal.aborted) return;
    for (const line of all) {
      if (line.interrupted) {
        if (list === log.list && ++log.interruptions >= QUIET_RETRIES) log.warnings.add('the managers have no leader');
        updateState();
        // The lines that are shown stay until the next reader replaces them.
        throw new Error(line.interrupted);
      }
      if (line.warning) warnings.add(line.warning);
      else if (line.older !== undefined) {
        begin(list, page || [], warnings);
        page = undefined;
        if (list === log.list) Object.assign(log, { older: line.older, newer: false, read: true, interruptions: 0 });
      } else if (line.left) {
        const note = element('li', `${line.left.toLocaleString('en')} lines left out`, 'separator');
        note.dataset.place = `${placeOf(list.lastElementChild)}~`;
        list.append(note);
      } else if (page) page.push(line);
      else put(list, row(line, list === log.list));
    }
    if (list === log.list) log.warnings = warnings;
    if (all.length) trimAndScroll(list);
  };
  if (address.includes('?follow=1&')) await live(address, signal, take);
  else await lines(await fetch(address, { signal, headers: sessionHeader() }), take);
  if (page && list !== log.list && !signal.aborted) {
    if (warnings.size) begin(list, [], warnings);
    throw new Error('The answer was not complete.');
  }
}

/**
 * Loads older lines above the oldest one, and keeps the scroll position.
 * @param {HTMLElement} list
 */
async function readOlder(list) {
  const state = log;
  const first = list.querySelector(':scope > [data-place]');
  const oldest = placeOf(first);
  if (!oldest || !state.older || state.loading) return;
  state.loading = true;
  /** @type {Line[]} */
  const page = [];
  const before = `${state.address.replace('follow=1&', '')}&before=${encodeURIComponent(oldest)}`;
  await fetch(before, { headers: sessionHeader() }).then(answer => lines(answer, all => page.push(...all))).catch(() => {});
  state.loading = false;
  if (state !== log) return;
  for (const { warning } of page) if (warning) log.warnings.add(warning);
  updateState();
  const last = page.find(line => line.older !== undefined);
  if (!last || page.some(line => line.interrupted) || list.querySelector(':scope > [data-place]') !== first) {
    setTimeout(checkPosition, RETRY_MS);
    return;
  }
  log.older = !!last.older;
  const older = document.createDocumentFragment();
  const height = list.scrollHeight;
  for (const line of page) if (line.place && line.place < oldest) put(older, row(line, true));
  list.prepend(older);
  separate(first);
  list.scrollTop += list.scrollHeight - height;
  for (const line of page) if (line.place && line.place > oldest) put(list, row(line, true));
  while (list.childElementCount > MAX_LINES) {
    list.lastElementChild?.remove();
    log.newer = true;
  }
  updateState();
}

/** @param {HTMLElement} list */
function stopReader(list) {
  readers.get(list)?.stop.abort();
  readers.delete(list);
}

/** Starts readers for the lists that are on the page now, and stops the others. */
function follow() {
  const main = document.getElementById('log');
  if (main !== log.list || (main && main.dataset.lines !== log.address)) log = freshState(main);
  const wanted = [...document.querySelectorAll('[data-lines]')]
    .filter(list => list instanceof HTMLElement)
    .filter(list => !document.hidden && !(list === main && log.paused));
  for (const [list, { address }] of readers) {
    // Tasks may fail faster than their logs are read, so the first lines of a short list may still arrive.
    const outdated = list.dataset.lines !== address && (list === main || list.childElementCount > 0);
    if (!wanted.includes(list) || outdated) stopReader(list);
  }
  for (const list of wanted.filter(one => !readers.has(one))) {
    const address = list.dataset.lines || '';
    const stop = new AbortController();
    readers.set(list, { address, stop });
    const again = () => {
      if (stop.signal.aborted) return;
      stopReader(list);
      setTimeout(follow, RETRY_MS);
    };
    // A stream of new lines ends only if its manager has stopped or is no longer the leader.
    read(list, address, stop.signal).then(() => list === main && follows() && again(), again);
  }
  updateState();
}

/** @param {boolean} paused */
function pause(paused) {
  if (!log.list || !follows() || log.paused === paused) return;
  log.paused = paused;
  if (!paused) trimAndScroll(log.list);
  follow();
}

async function download() {
  const answer = await fetch(`${log.address}&download=1`, { headers: sessionHeader() });
  if (!answer.ok) {
    log.warnings.add((await answer.json()).message);
    return updateState();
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
  const { list } = log;
  if (!list || event.target !== list) return;
  checkPosition();
  if (!isAtEnd(list)) return;
  pause(false);
  if (log.newer && !log.loading) {
    log.newer = false;
    stopReader(list);
    follow();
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
  for (const name of form.closest('#add-filter') ? ['since', 'until'] : []) event.formData.set(name, typedInUtc(String(event.formData.get(name))));
});
