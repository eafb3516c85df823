// Lists of services: filtering while typing, dialogs that all rows of a list share, and row selection. Also reveals
// environment values one by one.
// @ts-check

/** @returns {HTMLInputElement[]} */
function marked() {
  return [...document.querySelectorAll('[data-mark]:checked')].filter(box => box instanceof HTMLInputElement);
}

/**
 * Writes a value into a dialog: into the field of that name, and into the texts that show it.
 * @param {HTMLElement} dialog
 * @param {string} name
 * @param {string} value
 */
function fill(dialog, name, value) {
  for (const field of dialog.querySelectorAll(`input[name="${name}"]`)) {
    if (field instanceof HTMLInputElement) field.defaultValue = field.value = value;
  }
  for (const place of dialog.querySelectorAll(`[data-text="${name}"]`)) place.textContent = value;
}

/** @param {HTMLElement} button */
async function reveal(button) {
  const place = button.parentElement;
  const answer = await fetch('/do/reveal', {
    method: 'POST',
    headers: { 'Muster-Key': localStorage.getItem('muster-key') || 'none' },
    body: JSON.stringify({ id: button.dataset.service, variable: button.dataset.reveal }),
  });
  const text = await answer.text();
  if (answer.ok && place) place.innerHTML = text;
  else if (place) place.textContent = JSON.parse(text).message;
}

document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  const show = target.closest('[data-reveal]');
  if (show instanceof HTMLElement) reveal(show);
  const opener = target.closest('[data-dialog]');
  const dialog = opener instanceof HTMLElement ? document.getElementById(opener.dataset.dialog || '') : null;
  if (!(opener instanceof HTMLElement) || !dialog) return;
  for (const [key, value] of Object.entries(opener.dataset)) {
    if (/^set[A-Z]/.test(key)) fill(dialog, key.slice(3).toLowerCase(), value || '');
  }
  if ('marked' in opener.dataset) {
    const boxes = marked();
    fill(dialog, 'services', boxes.map(box => box.value).join(' '));
    fill(dialog, 'marked', boxes.map(box => box.dataset.name).join(', '));
    fill(dialog, 'count', boxes.length + (boxes.length === 1 ? ' service' : ' services'));
  }
  dialog.querySelector('input')?.dispatchEvent(new Event('input', { bubbles: true }));
});

/**
 * The chosen filters go into the address, as a single history entry.
 * @param {Event} event
 */
function filter(event) {
  const form = /** @type {Element} */ (event.target).closest('form[data-live]');
  if (!(form instanceof HTMLFormElement)) return;
  const query = new URLSearchParams(location.search);
  query.delete('page');
  for (const [name, value] of new FormData(form)) {
    if (value) query.set(name, String(value));
    else query.delete(name);
  }
  history.replaceState(null, '', location.pathname + (query.size ? `?${query}` : ''));
  dispatchEvent(new PopStateEvent('popstate'));
}

document.addEventListener('input', filter);
document.addEventListener('change', event => {
  const box = /** @type {HTMLInputElement} */ (event.target);
  // Take the version that is shown now: polls do not update the checkbox itself.
  if (box.matches('[data-mark]')) box.value = box.closest('tr')?.dataset.service || box.value;
});
