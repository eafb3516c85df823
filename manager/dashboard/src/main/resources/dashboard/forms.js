// Extra behaviour of forms: the equivalent command is updated as the user types, and can be copied. Lists can open the
// dialogs of the pages that they link to.
// @ts-check
import { sessionHeader } from './session.js';

/** @typedef {{ message: string, links?: { label: string, address: string }[] }} Message */

/**
 * Quotes a text for a shell.
 * @param {string} text
 */
function quoted(text) {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/**
 * Writes the form's command. In data-command, {name} is a field's value; {name?--flag $:other} gives the flag for each
 * line of the value, or `other` if the value is empty. With * for ?, spaces and commas separate too.
 * @param {HTMLFormElement} form
 */
function updateCommand(form) {
  const fields = new FormData(form);
  for (const code of form.querySelectorAll('[data-command]')) {
    if (!(code instanceof HTMLElement)) continue;
    const command = (code.dataset.command || '').replace(/( ?)\{([\w.-]+)(?:([?*])([^}:]*):?([^}]*))?\}/g, (_, space, name, kind, part, other) => {
      const value = String(fields.get(name) || '').trim();
      if (part !== undefined) {
        const words = value.split(kind === '*' ? /[\s,]+/ : /\s*\n\s*/).filter(Boolean);
        const flags = words.map(word => part.replace('$', () => quoted(word))).join(' ') || other;
        return flags && space + flags;
      }
      const field = form.elements.namedItem(name);
      const hint = field instanceof HTMLInputElement && !field.placeholder.includes(' ') ? field.placeholder : '';
      return space + (value ? quoted(value) : hint || name.toUpperCase());
    });
    code.textContent = command;
  }
}

/**
 * Asks for a confirmation while the number of tasks is set to 0.
 * @param {HTMLFormElement} form
 */
function confirmZero(form) {
  const question = form.querySelector('[data-if-zero]');
  const box = question?.querySelector('input');
  const count = form.elements.namedItem('replicas');
  if (!question || !box || !(count instanceof HTMLInputElement)) return;
  box.disabled = count.valueAsNumber !== 0 || count.defaultValue === '0';
  box.checked &&= !box.disabled;
  question.toggleAttribute('hidden', box.disabled);
}

/** Counts the requests for consequences, so that those of earlier fields are never shown. */
let asked = 0;

/**
 * Lists what the form would do with its present fields. The field `shown` tells the manager that the list was there.
 * @param {HTMLFormElement} form
 * @param {HTMLInputElement} changed
 */
async function showConsequences(form, changed) {
  const place = form.querySelector('[data-consequences]');
  if (!(place instanceof HTMLElement) || !changed.matches('[type=hidden], [type=number]')) return;
  const request = ++asked;
  place.replaceChildren();
  if (form.querySelector('[type=number]:invalid')) return;
  const { html, refusal } = await askPlan(place.dataset.consequences || '', await values(form));
  if (request !== asked) return;
  if (refusal) showMessage(place, refusal);
  else place.innerHTML = html + '<input type="hidden" name="shown" value="1">';
}

document.addEventListener('input', event => {
  const field = /** @type {HTMLInputElement} */ (event.target);
  const form = field.closest('form');
  if (!form) return;
  showConsequences(form, field);
  confirmZero(form);
  updateCommand(form);
});
// Neither a password nor an accepted risk stays in the page after its dialog is closed.
document.addEventListener('close', event => {
  for (const field of /** @type {Element} */ (event.target).querySelectorAll('input')) {
    if (field.type === 'password') field.value = '';
    if ('accept' in field.dataset) field.checked = false;
  }
}, true);
document.addEventListener('shown', () => document.querySelectorAll('form').forEach(updateCommand));

document.addEventListener('click', async event => {
  const button = /** @type {Element} */ (event.target).closest('[data-copy]');
  const text = button?.parentElement?.querySelector('code')?.textContent;
  if (!button || !text) return;
  try {
    await navigator.clipboard.writeText(text);
    button.textContent = 'Copied';
  } catch {
    button.textContent = 'Not allowed';
  }
  setTimeout(() => { button.textContent = 'Copy'; }, 2000);
});

/**
 * A form's values; a file is encoded as base64.
 * @param {HTMLFormElement} form
 * @returns {Promise<Record<string, string>>}
 */
export async function values(form) {
  /** @type {Record<string, string>} */
  const fields = {};
  for (const [name, value] of new FormData(form)) {
    if (value instanceof File) {
      const bytes = new Uint8Array(await value.arrayBuffer());
      let text = '';
      for (let at = 0; at < bytes.length; at += 8192) text += String.fromCharCode(...bytes.subarray(at, at + 8192));
      fields[name] = btoa(text);
    } else {
      fields[name] = value;
    }
  }
  return fields;
}

/** @param {HTMLDialogElement} dialog */
export function open(dialog) {
  for (const old of document.querySelectorAll('[data-temporary]')) old.remove();
  dialog.dataset.temporary = '';
  document.body.append(dialog);
  dialog.querySelectorAll('form').forEach(updateCommand);
  dialog.showModal();
}

/**
 * Shows what an action has answered, until somebody closes it.
 * @param {string} html
 */
export function reveal(html) {
  const dialog = document.createElement('dialog');
  const close = '<div class="actions"><button type="button" data-close autofocus>Close <kbd>Esc</kbd></button></div>';
  dialog.innerHTML = html;
  if (!dialog.querySelector('[data-close]')) dialog.insertAdjacentHTML('beforeend', close);
  // What is shown only once must not be lost to a slip of the hand.
  if (dialog.querySelector('[data-once]')) dialog.setAttribute('closedby', 'none');
  for (const code of dialog.querySelectorAll('[data-link]')) {
    if (code instanceof HTMLElement) code.textContent = location.origin + code.dataset.link;
  }
  dialog.addEventListener('close', () => dialog.remove());
  open(dialog);
}

/**
 * Fills an element with a message of the manager and its links, as message.jte does.
 * @template {Element} T
 * @param {T} place
 * @param {Message} said
 */
export function showMessage(place, { message, links = [] }) {
  const anchors = links.map(({ label, address }) => Object.assign(document.createElement('a'), { className: 'leads-on', textContent: label, href: address, target: '_blank' }));
  place.replaceChildren(message, ...anchors);
  return place;
}

/**
 * Shows a refusal in the form's place for errors, or else in a dialog. Without a refusal, hides the last one.
 * @param {Element} form
 * @param {Message} [refusal]
 */
export function showRefusal(form, refusal) {
  const place = form.querySelector('.error');
  if (place) showMessage(place, refusal || { message: '' }).toggleAttribute('hidden', !refusal);
  else if (refusal) reveal(showMessage(document.createElement('h2'), refusal).outerHTML);
}

/**
 * Asks the manager what an action would do. This changes nothing.
 * @param {string} path
 * @param {Record<string, unknown>} fields
 * @param {AbortSignal} [signal]
 * @returns {Promise<{ html: string, refusal?: Message & { status?: number } }>}
 */
export async function askPlan(path, fields, signal) {
  try {
    const answer = await fetch(path, { method: 'POST', headers: sessionHeader(), body: JSON.stringify(fields), signal });
    return answer.ok ? { html: await answer.text() } : { html: '', refusal: { ...await answer.json(), status: answer.status } };
  } catch {
    return { html: '', refusal: { message: 'The manager has not responded, so there is no plan.' } };
  }
}

/**
 * Opens the dialog that confirms the plan of the form's action.
 * @param {HTMLFormElement} form
 */
async function openPlan(form) {
  const { html, refusal } = await askPlan(form.dataset.dialogFrom || '', await values(form));
  const dialog = new DOMParser().parseFromString(html, 'text/html').querySelector('dialog');
  if (dialog) open(dialog);
  else if (refusal) reveal(showMessage(document.createElement('h2'), refusal).outerHTML);
}

document.addEventListener('submit', event => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (form.dataset.dialogFrom) openPlan(form);
});

/**
 * Sends a form of another page. Its result appears as a toast.
 * @param {HTMLFormElement} form
 */
function send(form) {
  form.hidden = true;
  form.querySelector('.error')?.remove();
  document.body.append(form);
  form.requestSubmit();
  form.remove();
}

/**
 * Opens a dialog of the page at an address here, or sends one of its forms.
 * @param {string} address
 * @param {string} name
 */
async function openRemoteDialog(address, name) {
  const own = address === location.pathname && document.getElementById(name);
  if (own instanceof HTMLDialogElement) return own.showModal();
  const answer = await fetch('/view' + address, { headers: sessionHeader() });
  const dialog = new DOMParser().parseFromString(await answer.text(), 'text/html').getElementById(name);
  if (dialog instanceof HTMLDialogElement) open(dialog);
  else if (!(dialog instanceof HTMLFormElement)) location.assign(address);
  else if (dialog.dataset.path) send(dialog);
  else openPlan(dialog);
}

document.addEventListener('click', event => {
  const button = /** @type {HTMLElement | null} */ (/** @type {Element} */ (event.target).closest('[data-remote-dialog]'));
  if (button) openRemoteDialog(button.dataset.from || '', button.dataset.remoteDialog || '');
});
