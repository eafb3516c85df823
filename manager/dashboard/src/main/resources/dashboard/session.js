// Signing in and out, and the behaviour while this manager does not answer.
// @ts-check
import { utcText } from './times.js';

const KEY = 'muster-key';
/** The state that the identity provider must return: only the browser that began the login may finish it. */
const STATE = 'muster-state';
/** The page that the user wanted to open before signing in. */
const TARGET = 'muster-aim';
const CALLBACK = '/signed-in';

/** The half of the session that is not a cookie, as a header for each request. */
export const sessionHeader = () => ({ 'Muster-Key': localStorage.getItem(KEY) || 'none' });

/** @param {string} text */
export function escaped(text) {
  const element = document.createElement('span');
  element.textContent = text;
  return element.innerHTML;
}

/**
 * Shows a page for somebody who is not signed in. Its form has the mark `data-login`, so that no poll replaces it.
 * @param {string} heading
 * @param {string} content HTML
 */
export function showCard(heading, content) {
  document.body.classList.remove('stale');
  document.body.innerHTML = `<main id="main" class="sign-in">
    <p class="product"><svg viewBox="0 0 18 18" aria-hidden="true"><path d="M1 2h16v3H1zM1 7h3v9H1zM7.5 7h3v9h-3zM14 7h3v9h-3z"/></svg>Muster</p>
    <div class="card"><header><h1>${heading}</h1><p role="status"></p></header>${content}</div></main>`;
}

/**
 * Writes a message below the heading of that page.
 * @param {string} message
 */
export function say(message) {
  const place = document.querySelector('.sign-in [role=status]');
  if (place) place.textContent = message.replace(/^./, first => first.toUpperCase()).replace(/[^.]$/, '$&.').replaceAll('`', '"');
}

/**
 * Shows the login page. If it is there already, what the user has typed stays.
 * @param {string} [why]
 */
export function showLogin(why) {
  document.title = 'Sign in · Muster';
  if (!document.querySelector('[data-login] [name=name]')) {
    const provider = document.documentElement.dataset.provider;
    showCard('Sign in to this cluster.', `
      ${provider ? `<button data-provider-login>Sign in with ${escaped(provider)}</button>` : ''}
      <form data-login><div data-account>
        <label>Name <input name="name" autocomplete="username" autocapitalize="none" spellcheck="false" required></label>
        <label>Password <input name="password" type="password" autocomplete="current-password" required></label></div>
        <div data-step hidden></div>
        <button class="primary">Sign in</button><button type="button" class="plain" data-start-again hidden>Start again</button></form>
      <footer><p>No account, or no way to sign in? Run this on a manager. It prints a link that works once, within 10 minutes.</p>
        <div class="cmd"><code>muster dashboard</code></div></footer>`);
    document.querySelector('input')?.focus();
  }
  say(why || (localStorage.getItem(KEY) ? 'Your session has ended. Sign in again to continue.' : ''));
}

/**
 * Shows the fields for the second factor in place of name and password, which are sent again with them.
 * @param {string} fields HTML from the manager; empty to go back
 */
function showStep(fields) {
  const step = document.querySelector('[data-login] [data-step]');
  if (!step) return;
  step.innerHTML = fields;
  for (const part of document.querySelectorAll('[data-step], [data-start-again]')) part.toggleAttribute('hidden', !fields);
  for (const part of document.querySelectorAll('[data-account], [data-provider-login]')) part.toggleAttribute('hidden', !!fields);
}

function focusField() {
  const field = document.querySelector('[data-step] input[required]') || document.querySelector('[data-login] [name=password]');
  if (!(field instanceof HTMLInputElement)) return;
  field.focus();
  field.select();
}

/**
 * Shows new recovery codes until the user has saved them.
 * @param {string} html
 */
function showRecoveryCodes(html) {
  showCard('You are signed in.', `<div data-login>${html}</div>`);
  return new Promise(saved => document.querySelector('[data-close]')?.addEventListener('click', saved));
}

/**
 * Signs in. The answer is one half of the session; the browser keeps the other one as a cookie.
 * @param {object} credentials
 * @returns {Promise<string>} what went wrong or is still needed; empty if somebody is signed in now
 */
export async function signIn(credentials) {
  // A second click would send the same code again, and that counts as a wrong one.
  const button = document.querySelector('[data-login] .primary');
  button?.setAttribute('disabled', '');
  try {
    const answer = await fetch('/login', { method: 'POST', headers: sessionHeader(), body: JSON.stringify(credentials) });
    const isJson = answer.headers.get('Content-Type')?.startsWith('application/json');
    const { key, step, message } = isJson || !answer.ok ? await answer.json() : { key: await answer.text(), step: '', message: '' };
    if (!answer.ok) {
      if (step || answer.status === 401) showStep(step || '');
      focusField();
      return message;
    }
    // The key is stored afterwards, or a poll would replace the codes.
    if (step) await showRecoveryCodes(step);
    localStorage.setItem(KEY, key);
    return '';
  } catch {
    return 'This manager has not responded. Try again.';
  } finally {
    button?.removeAttribute('disabled');
  }
}

/** Goes to the identity provider, which sends the browser back to CALLBACK. */
async function leaveForProvider() {
  const answer = await fetch('/provider', { method: 'POST', body: JSON.stringify({ site: location.origin }) });
  if (!answer.ok) return showLogin((await answer.json()).message);
  const address = await answer.text();
  sessionStorage.setItem(STATE, new URL(address).searchParams.get('state') || '');
  sessionStorage.setItem(TARGET, location.pathname + location.search);
  location.assign(address);
}

/** Comes back from the identity provider. */
async function returnFromProvider() {
  const result = new URLSearchParams(location.search);
  const state = sessionStorage.getItem(STATE);
  history.replaceState(null, '', sessionStorage.getItem(TARGET) || '/');
  sessionStorage.removeItem(STATE);
  sessionStorage.removeItem(TARGET);
  if (result.get('error') === 'invalid_scope') return 'The identity provider does not grant this client a requested scope. Specify its scopes with musterd --dashboard-oidc-scope.';
  if (result.get('error')) return `The login was refused: ${result.get('error_description') || result.get('error')}`;
  if (!state || result.get('state') !== state) return 'This login was not started in this browser. Sign in again.';
  return signIn({ site: location.origin, state, provided: result.get('code') || '' });
}

/**
 * Signs in a user who arrives with a code. The code is from an identity provider, or from a link that `muster
 * dashboard` has printed; there it comes after the #, so that it appears in no log.
 * @returns {Promise<boolean>} false if that went wrong, and the page says why
 */
export async function signInFromAddress() {
  // An invited user chooses a password first.
  if (document.querySelector('[name=invitation]')) return false;
  let error = '';
  const code = new URLSearchParams(location.hash.slice(1)).get('login');
  if (code) {
    history.replaceState(null, '', location.pathname + location.search);
    error = await signIn({ code });
  } else if (location.pathname === CALLBACK) {
    error = await returnFromProvider();
  }
  if (error) showLogin(error);
  return !error;
}

async function signOut() {
  const answer = await fetch('/logout', { method: 'POST', headers: sessionHeader() }).catch(() => undefined);
  const result = answer?.ok ? await answer.text() : (await answer?.json())?.message;
  if (answer?.ok || answer?.status === 401) localStorage.removeItem(KEY);
  showLogin(result || 'There was no response. It is not known whether you are signed out: sign in and out again.');
}

/**
 * The page for a user who lacks permission, or for an unknown address.
 * @param {string} title
 * @param {string} message
 */
export function errorPage(title, message) {
  return `<main id="main"><header class="summary"><div class="sentence"><i class="mark off"></i><h1>${title}</h1></div>
    <p>${escaped(message)}${message.endsWith('.') ? '' : '.'} <a href="/">To the overview</a></p></header></main>`;
}

/** Says above the page that the manager does not answer. The other managers' addresses have come with the page. */
export function showUnreachable() {
  const banner = document.getElementById('banner');
  const text = banner?.querySelector('[role=status]');
  if (!banner || !text || !banner.hidden) return;
  text.innerHTML = `<b>This manager has not responded since ${utcText(Date.now())}.</b> What you see is from then. The page retries automatically.`;
  const mark = banner.querySelector('.mark');
  if (mark) mark.className = 'mark bad';
  banner.dataset.unreachable = '';
  banner.hidden = false;
}

/** Removes the notice when the manager answers again. */
export function hideUnreachable() {
  const banner = document.getElementById('banner');
  if (!banner || !('unreachable' in banner.dataset)) return;
  delete banner.dataset.unreachable;
  banner.hidden = true;
}

// Without a majority of managers nothing can be changed, so the buttons are disabled. A button in an open dialog is
// still the same element when the majority returns, so it must be enabled again.
document.addEventListener('shown', () => {
  const readOnly = document.getElementById('banner')?.dataset.readOnly === 'true';
  document.querySelectorAll('[data-dialog], [data-dialog-from] button,  form[data-path] .primary, .actions > form button').forEach(button => {
    if (readOnly && !button.hasAttribute('disabled')) {
      button.setAttribute('disabled', '');
      button.setAttribute('data-blocked', '');
      button.setAttribute('title', 'Nothing can be changed until a majority of managers responds');
    } else if (!readOnly && button.hasAttribute('data-blocked')) {
      for (const name of ['disabled', 'data-blocked', 'title']) button.removeAttribute(name);
    }
  });
});

document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  if (target.closest('[data-do=logout]')) signOut();
  if (target.closest('[data-provider-login]')) leaveForProvider();
  if (target.closest('[data-start-again]')) {
    target.closest('form')?.remove();
    showLogin();
  }
  const other = target.closest('a[data-other]');
  // Link to the same page on the other manager.
  if (other instanceof HTMLAnchorElement) other.href = new URL(other.href).origin + location.pathname + location.search;
});

// A link that is pasted over the login page differs only after the #, so the browser does not load it.
addEventListener('hashchange', () => {
  if (/[#&](login|invitation)=/.test(location.hash)) location.reload();
});
