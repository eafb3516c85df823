// The form that creates or changes a service: adds and removes rows, keeps a draft, and shows the plan or the mistakes.
// A draft can have passwords, so it is only in memory.
// @ts-check
import { open } from './forms.js';
import { sessionHeader } from './session.js';

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Field */

/**
 * The changed fields, by session and service.
 * @type {Map<string, Record<string, string>>}
 */
const drafts = new Map();

/** The form that has got its draft. A poll may turn the form of one service into that of another. */
let shown = { form: /** @type {Element | null} */ (null), key: '' };
let lastRow = 0;
/** For the form that is loaded next. */
let notice = '';

/** @param {HTMLFormElement} form */
function draftKey(form) {
  return JSON.stringify([sessionHeader(), form.dataset.keep]);
}

/** @param {ParentNode} parent */
function fieldsIn(parent) {
  return /** @type {Field[]} */ ([...parent.querySelectorAll('[name]:not([type=hidden])')]);
}

/**
 * @param {HTMLFormElement} form
 * @param {string} attribute
 * @param {string} value
 */
function find(form, attribute, value) {
  return /** @type {HTMLElement | null} */ (form.querySelector(`[${attribute}="${CSS.escape(value)}"]`));
}

/** @param {Field} field */
function isChanged(field) {
  return field instanceof HTMLSelectElement ? !field.selectedOptions[0]?.defaultSelected : field.value !== field.defaultValue;
}

/** @param {HTMLFormElement} form */
function changes(form) {
  const changed = fieldsIn(form).filter(field => !field.disabled && isChanged(field)).map(field => [field.name, field.value]);
  const removed = [...form.querySelectorAll('.row.removed')].map(row => [`${row.getAttribute('data-row')}.remove`, '1']);
  return Object.fromEntries([...changed, ...removed]);
}

/** @param {HTMLFormElement} form */
function saveDraft(form) {
  const draft = changes(form);
  drafts.set(draftKey(form), draft);
  for (const field of fieldsIn(form)) field.classList.toggle('changed', field.name in draft);
  form.querySelector('[data-discard]')?.toggleAttribute('hidden', !Object.keys(draft).length);
}

/**
 * Offers the secrets, configs and networks that exist now.
 * @param {HTMLFormElement} form
 */
function offerObjects(form) {
  for (const select of form.querySelectorAll('select')) {
    const all = document.getElementById(`all-${select.dataset.objects}`);
    if (!(all instanceof HTMLDataListElement)) continue;
    const offered = new Set([...select.options].map(option => option.value));
    for (const { value } of all.options) if (!offered.has(value)) select.add(new Option(value));
    if (!select.options[0].value) {
      select.options[0].value = '';
      select.options[0].text = all.options.length ? 'choose…' : `there are no ${select.dataset.objects}`;
    }
  }
}

/**
 * @param {HTMLElement} button the list's button for a new row
 * @param {string} name
 */
function addRow(button, name) {
  const template = /** @type {HTMLTemplateElement} */ (button.previousElementSibling);
  const row = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
  for (const field of fieldsIn(row)) field.name = name + field.name.slice(field.name.lastIndexOf('.'));
  row.dataset.row = name;
  row.classList.add('added');
  template.before(row);
  return row;
}

/**
 * Marks a stored row as removed, or takes that back.
 * @param {Element} row
 */
function toggleRow(row) {
  const removed = row.classList.toggle('removed');
  for (const field of fieldsIn(row)) field.disabled = removed;
  const button = row.querySelector('button');
  if (button) button.textContent = removed ? 'Keep' : 'Remove';
}

/**
 * @param {HTMLFormElement} form
 * @returns {boolean} whether the form still has every field of the draft
 */
function restoreDraft(form) {
  let complete = true;
  for (const [name, value] of Object.entries(drafts.get(draftKey(form)) || {})) {
    const rowName = name.slice(0, name.lastIndexOf('.'));
    const adder = find(form, 'data-add-row', rowName.replace(/\d+$/, ''));
    const row = find(form, 'data-row', rowName) || (adder && addRow(adder, rowName));
    const field = /** @type {Field | null} */ (find(form, 'name', name));
    if (field instanceof HTMLSelectElement && ![...field.options].some(option => option.value === value)) field.add(new Option(value));
    if (field) field.value = value;
    else if (row) toggleRow(row);
    else complete = false;
  }
  saveDraft(form);
  return complete;
}

/**
 * @param {HTMLFormElement} form
 * @param {string} text
 */
function say(form, text) {
  const place = form.querySelector('.submit .error');
  if (place) place.textContent = text;
}

/** @param {Element} place a label, a row or the form */
function clearMistakes(place) {
  for (const old of place.querySelectorAll('.mistake')) old.remove();
  for (const field of fieldsIn(place)) {
    field.removeAttribute('aria-invalid');
    field.removeAttribute('aria-describedby');
  }
}

/**
 * Puts each mistake at its field or row, and goes to the first.
 * @param {HTMLFormElement} form
 * @param {Element[]} mistakes
 */
function showMistakes(form, mistakes) {
  const general = [];
  for (const mistake of mistakes) {
    const name = mistake.getAttribute('data-field') || '';
    const place = find(form, 'name', name)?.parentElement || find(form, 'data-row', name);
    if (!place) {
      general.push(mistake.textContent);
      continue;
    }
    mistake.id = `mistake-${name}`;
    place.append(mistake);
    for (const field of fieldsIn(place)) {
      field.setAttribute('aria-invalid', 'true');
      field.setAttribute('aria-describedby', mistake.id);
    }
  }
  say(form, general.join(' ') || (mistakes.length === 1 ? 'One value is wrong.' : `${mistakes.length} values are wrong.`));
  const first = /** @type {HTMLElement | null} */ (form.querySelector('[aria-invalid]'));
  first?.focus({ preventScroll: true });
  first?.scrollIntoView({ block: 'center' });
}

/**
 * live.js sends the plan's form, and closes the dialog when that is done.
 * @param {HTMLFormElement} form
 * @param {HTMLDialogElement} dialog
 */
function showPlan(form, dialog) {
  const key = draftKey(form);
  let sent = false;
  dialog.addEventListener('submit', () => { sent = true; });
  dialog.addEventListener('close', () => {
    if (sent && dialog.querySelector('.error[hidden]') && !dialog.querySelector('button:disabled')) {
      drafts.delete(key);
      history.pushState(null, '', `/services/${dialog.dataset.service}`);
      dispatchEvent(new PopStateEvent('popstate'));
    }
    dialog.remove();
  });
  open(dialog);
}

/**
 * Loads the form again, with the service as it is now.
 * @param {HTMLFormElement} form
 */
function reload(form) {
  form.remove();
  dispatchEvent(new PopStateEvent('popstate'));
}

/** @param {HTMLFormElement} form */
async function plan(form) {
  clearMistakes(form);
  say(form, 'Checking…');
  const hidden = [...form.querySelectorAll('input')].filter(field => field.type === 'hidden').map(field => [field.name, field.value]);
  const body = JSON.stringify({ ...Object.fromEntries(hidden), ...changes(form) });
  const answer = await fetch(form.dataset.plan || '', { method: 'POST', headers: sessionHeader(), body, signal: AbortSignal.timeout(60000) });
  const text = await answer.text();
  if (!form.isConnected) return;
  say(form, '');
  if (answer.status === 409) {
    notice = 'The service has changed since you opened the form. This is its new state, with your changes. Check them, and show the plan again.';
    reload(form);
  } else if (!answer.ok) {
    say(form, JSON.parse(text).message);
  } else {
    const parts = [...new DOMParser().parseFromString(text, 'text/html').body.children];
    if (parts[0] instanceof HTMLDialogElement) showPlan(form, parts[0]);
    else showMistakes(form, parts);
  }
}

/** @param {Event} event */
function formOf(event) {
  return /** @type {HTMLFormElement | null} */ (/** @type {Element} */ (event.target).closest('#service-form'));
}

document.addEventListener('shown', () => {
  const form = /** @type {HTMLFormElement | null} */ (document.getElementById('service-form'));
  const before = shown;
  shown = { form, key: form ? draftKey(form) : '' };
  if (!form) return;
  if (before.form !== form || before.key !== shown.key) {
    const lost = restoreDraft(form) ? '' : ' A row that you had edited no longer exists.';
    say(form, notice + lost);
    notice = '';
    document.getElementById(location.hash.slice(1))?.scrollIntoView();
  }
  offerObjects(form);
});

document.addEventListener('input', event => {
  const form = formOf(event);
  if (!form) return;
  const field = /** @type {Element} */ (event.target);
  clearMistakes(field.closest('.row') || field.closest('label') || form);
  if (!form.querySelector('.mistake')) say(form, '');
  saveDraft(form);
});

document.addEventListener('click', event => {
  const form = formOf(event);
  const button = /** @type {Element} */ (event.target).closest('button');
  if (!form || !button) return;
  const row = button.closest('.row');
  if ('discard' in button.dataset) {
    drafts.delete(draftKey(form));
    reload(form);
    return;
  }
  if (button.dataset.addRow) {
    fieldsIn(addRow(button, button.dataset.addRow + ++lastRow))[0].focus();
    offerObjects(form);
  } else if (row?.matches('.added')) {
    /** @type {HTMLElement | null | undefined} */ (row.parentElement?.querySelector('[data-add-row]'))?.focus();
    row.remove();
  } else if (row) {
    clearMistakes(row);
    toggleRow(row);
  }
  saveDraft(form);
});

document.addEventListener('submit', async event => {
  const form = formOf(event);
  if (!form || form.ariaBusy) return;
  form.ariaBusy = 'true';
  await plan(form).catch(() => say(form, 'The manager has not responded. Nothing was changed.'));
  form.ariaBusy = null;
});
