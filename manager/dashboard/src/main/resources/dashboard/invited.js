// The page for an invitation link from an admin: the user chooses a password and is signed in.
// @ts-check

const asked = new URLSearchParams(location.hash.slice(1));

/** @param {HTMLFormElement} form */
async function enter(form) {
  const wrong = /** @type {HTMLElement} */ (form.querySelector('.wrong'));
  const answer = await fetch('/invited', { method: 'POST', body: JSON.stringify(Object.fromEntries(new FormData(form))) });
  if (answer.ok) {
    localStorage.setItem('muster-key', await answer.text());
    location.replace('/');
  } else {
    wrong.textContent = (await answer.json()).message;
    wrong.hidden = false;
  }
}

if (asked.get('invitation')) {
  document.title = 'Welcome · Muster';
  document.body.innerHTML = `<main id="main"><header class="say"><i class="m not"></i><div>
    <h1>Choose a password.</h1><p>With it and your name you sign in from now on.</p></div></header>
    <section class="part"><header><h2>Account</h2></header><form class="form">
    <label>Name <input name="user" autocomplete="username" readonly></label>
    <input type="hidden" name="invitation">
    <label>Password, 12 characters at least <input name="password" type="password" minlength="12" autocomplete="new-password" required autofocus></label>
    <p class="wrong" role="alert" hidden></p>
    <button class="main">Sign in</button></form></section></main>`;
  const form = /** @type {HTMLFormElement} */ (document.querySelector('form'));
  for (const [name, value] of [['user', asked.get('for')], ['invitation', asked.get('invitation')]]) {
    const field = form.elements.namedItem(name || '');
    if (field instanceof HTMLInputElement) field.value = value || '';
  }
  history.replaceState(null, '', '/');
  form.addEventListener('submit', event => {
    event.preventDefault();
    event.stopPropagation();
    enter(form);
  });
}
