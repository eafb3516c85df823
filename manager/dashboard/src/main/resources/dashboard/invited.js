// The page for an invitation link from an admin: the user chooses a password and is signed in.
// @ts-check

const parameters = new URLSearchParams(location.hash.slice(1));

/** @param {HTMLFormElement} form */
async function signIn(form) {
  const error = /** @type {HTMLElement} */ (form.querySelector('.error'));
  const answer = await fetch('/invited', { method: 'POST', body: JSON.stringify(Object.fromEntries(new FormData(form))) });
  if (answer.ok) {
    localStorage.setItem('muster-key', await answer.text());
    location.replace('/');
  } else {
    error.textContent = (await answer.json()).message;
    error.hidden = false;
  }
}

if (parameters.get('invitation')) {
  document.title = 'Welcome · Muster';
  document.body.innerHTML = `<main id="main"><header class="summary">
    <h1>Choose a password.</h1><p>With it and your name you sign in from now on.</p></header>
    <section class="section"><header><h2>Account</h2></header><form class="form">
    <label>Name <input name="user" autocomplete="username" readonly></label>
    <input type="hidden" name="invitation">
    <label>Password, 12 characters at least <input name="password" type="password" minlength="12" autocomplete="new-password" required autofocus></label>
    <p class="error" role="alert" hidden></p>
    <button class="primary">Sign in</button></form></section></main>`;
  const form = /** @type {HTMLFormElement} */ (document.querySelector('form'));
  for (const [name, value] of [['user', parameters.get('for')], ['invitation', parameters.get('invitation')]]) {
    const field = form.elements.namedItem(name || '');
    if (field instanceof HTMLInputElement) field.value = value || '';
  }
  history.replaceState(null, '', '/');
  form.addEventListener('submit', event => {
    event.preventDefault();
    event.stopPropagation();
    signIn(form);
  });
}
