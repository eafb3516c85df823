// Fills the document with the page for its address, and keeps it up to date with the cluster.
// @ts-check
import './editor.js';
import './follow.js';
import './services.js';
import './service-form.js';
import './settings.js';
import './columns.js';
import './contents.js';
import './task.js';
import './charts.js';
import './frame.js';
import './search.js';
import { reveal, showMessage, showRefusal, values } from './forms.js';
import { signInFromAddress, signIn, sessionHeader, errorPage, hideUnreachable, showUnreachable, showLogin } from './session.js';
import { localPage, localText } from './times.js';

/** @type {{ morph(old: Element, page: Node, options: object): void }} */
const morpher = /** @type {any} */ (globalThis).Idiomorph;
const POLL_MS = 2000;
const TOAST_MS = 20000;
const MAX_PAUSE_MS = 15000;

/** The ETag and the path of the last page that was shown. */
let tag = '';
let shownPath = '';
let failures = 0;
/** @type {AbortController | undefined} */
let inFlight;
/** @type {number | undefined} */
let next;
/** @type {number | undefined} */
let toastEnd;
let afterG = false;

/**
 * Whether a poll may update an element. It may not update a form that is being edited, an open dialog, the notice of
 * the last action, or log lines, which have their own reader.
 * @param {Node} old
 * @param {Node} fresh
 */
function keep(old, fresh) {
  if (old instanceof HTMLElement && fresh instanceof HTMLElement && old.dataset.lines && fresh.dataset.lines) {
    old.dataset.lines = fresh.dataset.lines;
    return false;
  }
  return !(old instanceof HTMLElement && (old.matches('.toast') || (old.matches('[data-keep]') && fresh instanceof HTMLElement && old.dataset.keep === fresh.dataset.keep) || (old instanceof HTMLDialogElement && old.open)));
}

/** @param {string} html */
function show(html) {
  if (document.getElementById('live')) {
    // Elements that the user is reading or filling in stay.
    const callbacks = {
      beforeNodeMorphed: keep,
      beforeAttributeUpdated: (/** @type {string} */ name, /** @type {Node} */ node) => !(name === 'open' && node instanceof HTMLDetailsElement && node.id),
      beforeNodeRemoved: (/** @type {Node} */ node) => !(node instanceof HTMLDialogElement && node.open),
    };
    // The option keeps the content of any element that has the focus, and so would keep the label of a button.
    const ignoreActiveValue = !!document.activeElement?.matches('input, textarea, select');
    morpher.morph(document.body, localPage(html), { morphStyle: 'innerHTML', ignoreActiveValue, callbacks });
  } else {
    document.body.replaceChildren(localPage(html));
  }
  shownPath = location.pathname;
  document.dispatchEvent(new Event('shown'));
  const main = document.getElementById('main');
  document.title = localText(main?.dataset.title || 'Muster');
  const colours = { bad: '9d0902', warn: 'bf8409', run: '152afd' };
  const colour = colours[/** @type {keyof typeof colours} */ (main?.dataset.mark || '')] || '145247';
  document.getElementById('icon')?.setAttribute('href',
    `data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Ccircle fill='%23${colour}' cx='8' cy='8' r='8'/%3E%3C/svg%3E`);
}

/** Greys the page: what it shows may be old. */
function stale() {
  failures++;
  document.body.classList.add('stale');
  const live = document.getElementById('live');
  if (live) live.textContent = 'As of';
  if (failures > 1) showUnreachable();
}

async function refresh() {
  clearTimeout(next);
  inFlight?.abort();
  inFlight = new AbortController();
  const request = inFlight;
  const limit = setTimeout(() => request.abort(), 10000);
  // "Not modified" is of no use once something else has taken the page's place, such as the form to sign in.
  if (!document.getElementById('live')) tag = '';
  try {
    const answer = await fetch('/view' + location.pathname + location.search, {
      signal: request.signal,
      headers: { ...sessionHeader(), 'If-None-Match': tag },
    });
    if (answer.status === 401) {
      if (!document.querySelector('[data-login]')) showLogin(shownPath && 'Your session has ended. Sign in again to continue where you were.');
      return;
    }
    if (answer.status === 503 && answer.headers.has('Retry-After')) {
      // A plain page that says why the manager is unavailable. A reload could come just when the dashboard takes over
      // the port, and would then end on the browser's error page.
      document.body.innerHTML = new DOMParser().parseFromString(await answer.text(), 'text/html').body.innerHTML;
    } else if (answer.status !== 304) {
      const text = await answer.text();
      if (answer.ok || answer.status === 404 || answer.status === 403) {
        const isPage = answer.headers.get('Content-Type')?.startsWith('text/html');
        show(isPage ? text : errorPage('Your role is not allowed to see this page.', JSON.parse(text).message));
        tag = answer.headers.get('ETag') || '';
        const who = document.getElementById('user');
        if (who) who.textContent = answer.headers.get('Muster-User');
      } else {
        throw new Error(text);
      }
    }
    const clock = document.querySelector('.clock time');
    const now = answer.headers.get('Muster-Time');
    if (clock && now && document.getElementById('banner')?.dataset.readOnly !== 'true') clock.textContent = now;
    failures = 0;
    const old = document.getElementById('banner')?.dataset.readOnly === 'true';
    document.body.classList.toggle('stale', old);
    hideUnreachable();
    const live = document.getElementById('live');
    if (live) live.textContent = old ? 'As of' : 'Live';
  } catch {
    if (request !== inFlight) return;
    stale();
  } finally {
    clearTimeout(limit);
  }
  const pause = failures ? Math.min(MAX_PAUSE_MS, 1000 * 2 ** (failures - 1)) : POLL_MS;
  next = setTimeout(() => { if (!document.hidden) refresh(); }, pause);
}

/**
 * Sends a form's action once. It is never retried automatically: without a response, the outcome is unknown.
 * @param {string} path
 * @param {Record<string, unknown>} fields
 * @returns {Promise<import('./forms.js').Message | undefined>} what went wrong; nothing if it was done
 */
async function act(path, fields) {
  let answer;
  try {
    answer = await fetch(path, {
      method: 'POST',
      headers: sessionHeader(),
      body: JSON.stringify(fields),
    });
  } catch {
    return { message: 'There was no response. It is not known whether it was done: this page will show it.' };
  }
  if (answer.headers.get('Content-Type')?.startsWith('text/html')) {
    reveal(await answer.text());
  } else {
    const result = await answer.json();
    if (!answer.ok) return result;
    showDone(result);
    if (result.next) history.replaceState(null, '', result.next);
    if (fields.then === 'sign-in') await signIn({ name: String(fields.user).trim(), password: fields.password });
  }
  refresh();
  return undefined;
}

/**
 * An error, or a message with a way back or a link, stays until it is closed.
 * @param {import('./forms.js').Message & { undoLabel?: string, path?: string, fields?: Record<string, string> }} done
 */
function showDone(done, isError = false) {
  const toast = /** @type {HTMLElement | null} */ (document.querySelector('.toast'));
  const text = toast?.querySelector('span');
  const button = toast?.querySelector('button');
  if (!toast || !text || !button) return;
  showMessage(text, done);
  button.textContent = done.undoLabel || 'Close';
  button.onclick = async () => {
    toast.hidden = true;
    const error = done.path && await act(done.path, done.fields || {});
    if (error) showDone(error, true);
  };
  toast.hidden = false;
  clearTimeout(toastEnd);
  if (!done.path && !done.links?.length && !isError) toastEnd = setTimeout(() => { toast.hidden = true; }, TOAST_MS);
}

// The notice of an earlier action would cover the button that saves a long form.
document.addEventListener('input', event => {
  if (/** @type {Element} */ (event.target).closest('#service-form, #deploy')) document.querySelector('.toast')?.setAttribute('hidden', '');
});

/** The notice and the dialogs of a page do not follow the user to another one. What is shown only once stays. */
function leavePage() {
  if (location.pathname === shownPath) return;
  document.getElementById('toast')?.setAttribute('hidden', '');
  for (const dialog of document.querySelectorAll('dialog')) if (!dialog.querySelector('[data-once]')) dialog.close();
}

/** @param {string} address */
async function go(address) {
  const from = location.pathname;
  history.pushState(null, '', address);
  leavePage();
  tag = '';
  await refresh();
  if (location.pathname === from || location.hash) return;
  // A new page begins at its top, also for the keyboard.
  scrollTo(0, 0);
  document.getElementById('main')?.focus({ preventScroll: true });
}

document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  const link = target.closest('a');
  if (link && !link.target && link.origin === location.origin && !event.ctrlKey && !event.metaKey && !event.shiftKey && !(link.hash && link.pathname === location.pathname)) {
    event.preventDefault();
    go(link.href);
  }
  const opener = /** @type {HTMLElement | null} */ (target.closest('[data-dialog]'));
  if (opener) {
    const dialog = document.getElementById(opener.dataset.dialog || '');
    if (dialog instanceof HTMLDialogElement) dialog.showModal();
  }
  if (target.closest('[data-close]')) target.closest('dialog')?.close();
});

/** The first link of each row. */
function rowLinks() {
  return [...document.querySelectorAll('.problems li, tbody tr')].map(row => row.querySelector('a')).filter(link => link !== null);
}

document.addEventListener('keydown', event => {
  const target = /** @type {Element} */ (event.target);
  if (target.matches('input[type=search]') && (event.key === 'ArrowDown' || event.key === 'Escape')) {
    // Leaves the filter for the first row, and keeps its text.
    event.preventDefault();
    (rowLinks()[0] || document.getElementById('main'))?.focus();
    return;
  }
  if (target.matches('input, textarea, select') || document.querySelector('dialog[open]') || event.ctrlKey || event.metaKey || event.altKey) return;
  const single = document.getElementById('single');
  if (single instanceof HTMLInputElement && !single.checked) return;
  /** @type {HTMLElement | null} */
  const link = afterG ? document.querySelector(`[data-go="${CSS.escape(event.key)}"]`) : null;
  afterG = event.key === 'g';
  /** @type {HTMLElement | null} */
  const filter = document.querySelector('input[type=search]');
  if (link) {
    link.click();
  } else if (event.key === '?') {
    const keys = document.getElementById('keys');
    if (keys instanceof HTMLDialogElement) keys.showModal();
  } else if (event.key === '/' && filter) {
    event.preventDefault();
    filter.focus();
  } else if (event.key === 'j' || event.key === 'k') {
    const links = rowLinks();
    const at = links.findIndex(row => row === document.activeElement);
    links[Math.max(0, at + (event.key === 'j' ? 1 : -1))]?.focus();
  }
});

// The text of a filter goes into the address, as a single history entry.
document.addEventListener('input', event => {
  const field = /** @type {HTMLInputElement} */ (event.target);
  if (!field.matches('input[type=search]') || field.closest('[data-query]')) return;
  history.replaceState(null, '', location.pathname + (field.value ? '?q=' + encodeURIComponent(field.value) : ''));
  tag = '';
  refresh();
});
document.addEventListener('submit', async event => {
  event.preventDefault();
  const form = /** @type {HTMLFormElement} */ (event.target);
  if ('login' in form.dataset) {
    const error = await signIn(Object.fromEntries(new FormData(form)));
    if (error) showLogin(error);
    else refresh();
    return;
  }
  if ('query' in form.dataset) {
    form.closest('dialog')?.close();
    const fields = [...new FormData(form)].filter(([, value]) => value).map(([name, value]) => [name, String(value)]);
    go(location.pathname + '?' + new URLSearchParams(fields));
    return;
  }
  if (!form.dataset.path) return;
  const buttons = form.querySelectorAll('button');
  buttons.forEach(button => { button.disabled = true; });
  const button = /** @type {HTMLButtonElement | null} */ (/** @type {SubmitEvent} */ (event).submitter);
  const fields = { ...await values(form), ...(button?.name && { [button.name]: button.value }) };
  const error = await act(form.dataset.path, fields);
  buttons.forEach(button => { button.disabled = false; });
  showRefusal(form, error);
  if (!error) form.closest('dialog')?.close();
  form.dispatchEvent(new CustomEvent('answered', { bubbles: true, detail: error?.message || '' }));
});

addEventListener('popstate', event => {
  // A saved form sends this event too, and its notice is meant for the next page.
  if (event.isTrusted) leavePage();
  tag = '';
  refresh();
});
document.addEventListener('visibilitychange', () => { if (!document.hidden) refresh(); });
signInFromAddress().then(signedIn => { if (signedIn) refresh(); });
