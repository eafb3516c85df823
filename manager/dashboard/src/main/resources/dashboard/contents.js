// Loads the containers, images and volumes of a node's page: once when the page opens, and again when the user asks.
// @ts-check
import { escaped, sessionHeader } from './session.js';

const SLOW_MS = 5000;
/** The node whose page is open; empty on other pages. */
let node = '';
/** @type {AbortController | undefined} */
let inFlight;

/** @param {string} text */
function say(text) {
  const place = document.getElementById('contents');
  if (place) place.innerHTML = `<p role="status">${escaped(text)}</p>`;
}

async function load() {
  inFlight?.abort();
  const filter = document.querySelector('#contents-filter input');
  if (!node || !(filter instanceof HTMLInputElement)) return;
  const request = new AbortController();
  inFlight = request;
  const slow = setTimeout(() => say('The node has not responded yet. Counting many files can take up to a minute.'), SLOW_MS);
  try {
    const answer = await fetch(`/contents/${node}?${new URLSearchParams({ q: filter.value })}`, { signal: request.signal, headers: sessionHeader() });
    const text = await answer.text();
    const place = document.getElementById('contents');
    if (!answer.ok) say(JSON.parse(text).message);
    else if (answer.headers.get('Content-Type')?.startsWith('text/plain')) say(text);
    else if (place) place.innerHTML = text;
  } catch {
    if (!request.signal.aborted) say('This manager has not responded. Press Refresh to try again.');
  } finally {
    clearTimeout(slow);
  }
}

/** @type {HTMLElement | null} */
let shown = null;

document.addEventListener('shown', () => {
  const place = document.getElementById('contents');
  const now = place?.dataset.keep || '';
  if (place === shown && now === node) return;
  shown = place;
  node = now;
  load();
});

document.addEventListener('submit', event => {
  if (/** @type {Element} */ (event.target).id === 'contents-filter') load();
});

// The dialog of a form closes when its action is done.
document.addEventListener('submit', event => {
  const form = /** @type {Element} */ (event.target);
  if (form.matches('[data-changes-contents]')) form.closest('dialog')?.addEventListener('close', load);
});
