// The search over all objects. It only leads to pages, and never runs an action.
// @ts-check
import { sessionHeader } from './session.js';

/** @type {AbortController | undefined} */
let inFlight;
/** Resolves when the results belong to the text in the field. */
let settled = Promise.resolve();

/** @param {HTMLDialogElement} dialog */
async function find(dialog) {
  const results = /** @type {HTMLElement} */ (dialog.lastElementChild);
  const query = new URLSearchParams({ q: dialog.querySelector('input')?.value || '' });
  inFlight?.abort();
  inFlight = new AbortController();
  const { signal } = inFlight;
  try {
    const answer = await fetch(`/search?${query}`, { signal, headers: sessionHeader() });
    if (!answer.ok) throw new Error(answer.statusText);
    results.innerHTML = await answer.text();
  } catch {
    if (!signal.aborted) results.innerHTML = '<p class="error">The manager has not responded.</p>';
  }
}

function openSearch() {
  const dialog = document.getElementById('search');
  if (!(dialog instanceof HTMLDialogElement) || dialog.open) return;
  dialog.showModal();
  dialog.querySelector('input')?.select();
  settled = find(dialog);
}

/** @param {Event} event */
const dialogOf = event => /** @type {HTMLDialogElement | null} */ (/** @type {Element} */ (event.target).closest('#search'));

document.addEventListener('input', event => {
  const dialog = dialogOf(event);
  if (dialog) settled = find(dialog);
});

document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  if (target.closest('[data-search]')) openSearch();
  else if (target.matches('#search') || target.closest('a')) dialogOf(event)?.close();
});

document.addEventListener('keydown', async event => {
  if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
    event.preventDefault();
    openSearch();
  }
  const dialog = dialogOf(event);
  if (!dialog) return;
  const stops = [...dialog.querySelectorAll('input'), ...dialog.querySelectorAll('a')];
  const at = stops.findIndex(stop => stop === event.target);
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
  } else if (event.key === 'Enter' && at === 0) {
    event.preventDefault();
    await settled;
    dialog.querySelector('a')?.click();
  }
});
