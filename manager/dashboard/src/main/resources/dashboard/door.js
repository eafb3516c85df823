// Signing in and out, and the behaviour while this manager does not answer.
// @ts-check

const KEY = 'muster-key';
/** The state that the identity provider must return: only the browser that began the login may finish it. */
const STATE = 'muster-state';
/** The page that the user wanted to open before signing in. */
const AIM = 'muster-aim';
const ARRIVAL = '/signed-in';

/** The half of the session that is not a cookie, as a header for each request. */
export const proof = () => ({ 'Muster-Key': localStorage.getItem(KEY) || 'none' });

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
  const others = provider ? `<section class="part"><header><h2>Without a password</h2></header><div class="steps"><div>
    <button data-provider-login>Sign in with ${escaped(provider)}</button></div></div></section>` : '';
  document.body.innerHTML = `<main id="main"><header class="say"><i class="m ${why ? 'bad' : 'not'}"></i><div>
    <h1>Sign in to this cluster.</h1><p role="status">${escaped(why || 'Then the page that you asked for opens.')}</p></div></header>${others}
    <section class="part"><header><h2>Account</h2></header><form class="form" data-login>
    <label>Name <input name="name" autocomplete="username" required></label>
    <label>Password <input name="password" type="password" autocomplete="current-password" required></label>
    <button class="main">Sign in</button></form></section>
    <section class="part"><header><h2>No account yet, or no password</h2></header><div class="steps"><div>
    <p>Run this on a manager. It prints a link that signs you in once, within 10 minutes.</p>
    <div class="cmd"><code>muster dashboard</code></div></div></div></section></main>`;
}

/**
 * Signs in. The answer is one half of the session; the browser keeps the other one as a cookie.
 * @param {object} who
 * @returns {Promise<string>} what went wrong; empty if somebody is signed in now
 */
export async function enter(who) {
  const answer = await fetch('/login', { method: 'POST', headers: proof(), body: JSON.stringify(who) });
  if (!answer.ok) return (await answer.json()).message;
  localStorage.setItem(KEY, await answer.text());
  return '';
}

/** Goes to the identity provider, which sends the browser back to ARRIVAL. */
async function leaveForProvider() {
  const answer = await fetch('/provider', { method: 'POST', body: JSON.stringify({ site: location.origin }) });
  if (!answer.ok) return showLogin((await answer.json()).message);
  const address = await answer.text();
  sessionStorage.setItem(STATE, new URL(address).searchParams.get('state') || '');
  sessionStorage.setItem(AIM, location.pathname + location.search);
  location.assign(address);
}

/** Comes back from the identity provider. */
async function returnFromProvider() {
  const told = new URLSearchParams(location.search);
  const state = sessionStorage.getItem(STATE);
  history.replaceState(null, '', sessionStorage.getItem(AIM) || '/');
  sessionStorage.removeItem(STATE);
  sessionStorage.removeItem(AIM);
  if (told.get('error') === 'invalid_scope') return 'The identity provider does not give this client a scope that was asked for. Name its scopes with musterd --dashboard-oidc-scope.';
  if (told.get('error')) return `The login was refused: ${told.get('error_description') || told.get('error')}`;
  if (!state || told.get('state') !== state) return 'This login was not begun in this browser. Sign in again.';
  return enter({ site: location.origin, state, provided: told.get('code') || '' });
}

/**
 * Signs in a user who arrives with a code. The code is from an identity provider, or from a link that `muster
 * dashboard` has printed; there it comes after the #, so that it appears in no log.
 * @returns {Promise<boolean>} false if that went wrong, and the page says why
 */
export async function arrive() {
  // An invited user chooses a password first.
  if (document.querySelector('[name=invitation]')) return false;
  let wrong = '';
  const code = new URLSearchParams(location.hash.slice(1)).get('login');
  if (code) {
    history.replaceState(null, '', location.pathname + location.search);
    wrong = await enter({ code });
  } else if (location.pathname === ARRIVAL) {
    wrong = await returnFromProvider();
  }
  if (wrong) showLogin(wrong);
  return !wrong;
}

async function leave() {
  const answer = await fetch('/logout', { method: 'POST', headers: proof() }).catch(() => undefined);
  const told = answer?.ok ? await answer.text() : (await answer?.json())?.message;
  if (answer?.ok || answer?.status === 401) localStorage.removeItem(KEY);
  showLogin(told || 'No answer came. It is not known whether you are signed out: sign in and out again.');
}

/**
 * The page for a user who lacks permission, or for an unknown address.
 * @param {string} title
 * @param {string} message
 */
export function refusal(title, message) {
  return `<main id="main"><header class="say"><i class="m off"></i><div><h1>${title}</h1>
    <p>${escaped(message)}${message.endsWith('.') ? '' : '.'} <a href="/">To the overview</a></p></div></header></main>`;
}

/** Says above the page that the manager does not answer. The other managers' addresses have come with the page. */
export function showGone() {
  const standing = document.getElementById('standing');
  const text = standing?.querySelector('[role=status]');
  if (!standing || !text || !standing.hidden) return;
  const since = new Date().toISOString().slice(11, 19);
  text.innerHTML = `<b>This manager has not answered since ${since} UTC.</b> What you see is from then. It is asked again by itself.`;
  const mark = standing.querySelector('.m');
  if (mark) mark.className = 'm bad';
  standing.dataset.gone = '';
  standing.hidden = false;
}

/** Removes the notice when the manager answers again. */
export function showBack() {
  const standing = document.getElementById('standing');
  if (!standing || !('gone' in standing.dataset)) return;
  delete standing.dataset.gone;
  standing.hidden = true;
}

// Without a majority of managers nothing can be changed, so the buttons are disabled. A button in an open dialog is
// still the same element when the majority returns, so it must be enabled again.
document.addEventListener('shown', () => {
  const closed = document.getElementById('standing')?.dataset.closed === 'true';
  document.querySelectorAll('[data-ask], form[data-path] .main, .acts > form button').forEach(button => {
    if (closed && !button.hasAttribute('disabled')) {
      button.setAttribute('disabled', '');
      button.setAttribute('data-shut', '');
      button.setAttribute('title', 'Nothing can be changed until a majority of managers answers');
    } else if (!closed && button.hasAttribute('data-shut')) {
      for (const name of ['disabled', 'data-shut', 'title']) button.removeAttribute(name);
    }
  });
});

document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  if (target.closest('[data-do=logout]')) leave();
  if (target.closest('[data-provider-login]')) leaveForProvider();
  const other = target.closest('a[data-other]');
  // Link to the same page on the other manager.
  if (other instanceof HTMLAnchorElement) other.href = new URL(other.href).origin + location.pathname + location.search;
});
