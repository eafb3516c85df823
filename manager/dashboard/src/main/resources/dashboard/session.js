// Signing in and out, and the behaviour while this manager does not answer.
// @ts-check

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
 * Shows the login page.
 * @param {string} [why]
 */
export function showLogin(why) {
  document.title = 'Sign in · Muster';
  const provider = document.documentElement.dataset.provider;
  const others = provider ? `<section class="section"><header><h2>Without a password</h2></header><div class="steps"><div>
    <button data-provider-login>Sign in with ${escaped(provider)}</button></div></div></section>` : '';
  document.body.innerHTML = `<main id="main"><header class="summary"><div class="sentence"><i class="mark ${why ? 'bad' : 'neutral'}"></i>
    <h1>Sign in to this cluster.</h1></div><p role="status">${escaped(why || 'Then the page that you asked for opens.')}</p></header>${others}
    <section class="section"><header><h2>Account</h2></header><form class="form" data-login>
    <label>Name <input name="name" autocomplete="username" required></label>
    <label>Password <input name="password" type="password" autocomplete="current-password" required></label>
    <button class="primary">Sign in</button></form></section>
    <section class="section"><header><h2>No account yet, or no password</h2></header><div class="steps"><div>
    <p>Run this on a manager. It prints a link that signs you in once, within 10 minutes.</p>
    <div class="cmd"><code>muster dashboard</code></div></div></div></section></main>`;
}

/**
 * Signs in. The answer is one half of the session; the browser keeps the other one as a cookie.
 * @param {object} credentials
 * @returns {Promise<string>} what went wrong; empty if somebody is signed in now
 */
export async function signIn(credentials) {
  const answer = await fetch('/login', { method: 'POST', headers: sessionHeader(), body: JSON.stringify(credentials) });
  if (!answer.ok) return (await answer.json()).message;
  localStorage.setItem(KEY, await answer.text());
  return '';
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
  const since = new Date().toISOString().slice(11, 19);
  text.innerHTML = `<b>This manager has not responded since ${since} UTC.</b> What you see is from then. The page retries automatically.`;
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
  const other = target.closest('a[data-other]');
  // Link to the same page on the other manager.
  if (other instanceof HTMLAnchorElement) other.href = new URL(other.href).origin + location.pathname + location.search;
});
