// Loads the parts of a task's pages that come from its node, and downloads its files.
// @ts-check
import { escaped, sessionHeader } from './session.js';

const REPEAT_MS = 3000;
const SAVE_MS = 10000;

/** The address that each part was last loaded from. @type {WeakMap<Element, string>} */
const loaded = new WeakMap();

/**
 * Fetches, and throws the manager's message if it refuses.
 * @param {string} address
 */
async function get(address) {
  const answer = await fetch(address, { headers: sessionHeader() });
  if (!answer.ok) throw new Error((await answer.json()).message);
  return answer;
}

/** @param {unknown} error */
const reason = error => (error instanceof Error && !(error instanceof TypeError) ? error.message : 'the connection was lost');

/**
 * @param {HTMLElement} part
 * @param {string} address
 * @param {string} shown what the part has now: it is not replaced by the same, so that selected text stays selected
 */
async function load(part, address, shown) {
  const current = () => part.isConnected && part.dataset.taskPart === address;
  if (!current()) return;
  const html = shown && document.hidden ? shown : await get(address).then(answer => answer.text())
    .catch(error => `<p class="error">This cannot be shown: ${escaped(reason(error))}.</p>`);
  if (!current()) return;
  if (html !== shown) part.innerHTML = html;
  if ('repeat' in part.dataset) setTimeout(() => load(part, address, html), REPEAT_MS);
}

document.addEventListener('shown', () => {
  for (const part of document.querySelectorAll('[data-task-part]')) {
    if (!(part instanceof HTMLElement) || loaded.get(part) === part.dataset.taskPart) continue;
    loaded.set(part, part.dataset.taskPart || '');
    load(part, part.dataset.taskPart || '', '');
  }
});

document.addEventListener('click', async event => {
  const button = /** @type {Element} */ (event.target).closest('[data-task-download]');
  const error = button?.parentElement?.querySelector('.error');
  if (!(button instanceof HTMLButtonElement) || !error) return;
  const address = button.dataset.taskDownload || '';
  button.disabled = true;
  error.textContent = '';
  try {
    const link = document.createElement('a');
    link.href = URL.createObjectURL(await (await get(address)).blob());
    link.download = new URL(address, location.href).searchParams.get('path')?.split('/').pop() || 'file';
    link.click();
    setTimeout(() => URL.revokeObjectURL(link.href), SAVE_MS);
  } catch (failure) {
    error.textContent = `Nothing was saved: ${reason(failure)}.`;
  }
  button.disabled = false;
});
