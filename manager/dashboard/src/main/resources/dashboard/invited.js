// The page for an invitation link from an admin: the user chooses a password and is signed in.
// @ts-check
import { say, showCard, showLogin } from './session.js';

const parameters = new URLSearchParams(location.hash.slice(1));

/**
 * Fills in the form of the page, and returns it.
 * @param {Record<string, unknown>} values
 */
function filled(values) {
  const form = /** @type {HTMLFormElement} */ (document.querySelector('form'));
  for (const [name, value] of Object.entries(values)) {
    const field = form.elements.namedItem(name);
    if (field instanceof HTMLInputElement) field.value = String(value || '');
  }
  return form;
}

/** @param {HTMLFormElement} form */
async function accept(form) {
  const fields = Object.fromEntries(new FormData(form));
  const answer = await fetch('/invited', { method: 'POST', body: JSON.stringify(fields) });
  if (answer.status === 204) {
    // The password is set, but a session also needs the second factor.
    showLogin('Your password is set.');
    filled({ name: fields.user, password: fields.password }).requestSubmit();
  } else if (answer.ok) {
    localStorage.setItem('muster-key', await answer.text());
    location.replace('/');
  } else {
    say((await answer.json()).message);
  }
}

if (parameters.get('invitation')) {
  document.title = 'Welcome · Muster';
  showCard('Choose a password.', `<form data-login>
    <label>Name <input name="user" autocomplete="username" readonly></label>
    <input type="hidden" name="invitation">
    <label>Password, 12 characters or more <input name="password" type="password" minlength="12" autocomplete="new-password" required autofocus></label>
    <button class="primary">Sign in</button></form>`);
  const form = filled({ user: parameters.get('for'), invitation: parameters.get('invitation') });
  history.replaceState(null, '', '/');
  form.addEventListener('submit', event => {
    event.preventDefault();
    event.stopPropagation();
    accept(form);
  });
}
