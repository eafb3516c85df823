// The forms of the cluster's settings keep their edits, but only in memory: an address may hold a token. When the stored
// settings change, a poll replaces their form, and the edits move to the new one.
// @ts-check
import { inputsOf } from './draft.js';
import { fieldsIn, unfold } from './form-fields.js';
import { reveal, showRefusal } from './forms.js';

/** @typedef {[string, string, boolean] | null} Edit a field's name and value, and whether it is checked; null if unedited */

const FORMS = '.cluster-settings form[data-keep]';
/** @type {WeakSet<Element>} */
const restored = new WeakSet();

const kept = () => inputsOf('/settings').fields;

/**
 * The name under which a form's edits are kept. They outlast a change of the settings only if they get a review.
 * @param {Element} form
 */
const nameOf = form => form.getAttribute(form.querySelector('[name=review]') ? 'data-path' : 'data-keep') || '';

/** @param {Event} event */
const formOf = event => /** @type {Element} */ (event.target).closest(FORMS);

/** @param {import('./form-fields.js').Field} field */
function isEdited(field) {
  if (field instanceof HTMLSelectElement) return field.selectedIndex !== Math.max(0, [...field.options].findIndex(option => option.defaultSelected));
  return field instanceof HTMLInputElement && field.matches('[type=radio], [type=checkbox]') ? field.checked !== field.defaultChecked : field.value !== field.defaultValue;
}

/** @param {Element} form */
function remember(form) {
  const edits = fieldsIn(form).map(field => isEdited(field) ? [field.name, field.value, 'checked' in field && field.checked] : null);
  kept().set(nameOf(form), JSON.stringify({ version: form.getAttribute('data-keep'), edits }));
}

/**
 * @param {Element} form
 * @param {Edit[]} edits one for each field
 */
function enterAgain(form, edits) {
  for (const [i, field] of /** @type {HTMLInputElement[]} */ (fieldsIn(form)).entries()) {
    const [name, value, checked] = edits[i] ?? [];
    if (name !== field.name || field.type === 'file' || (field.value === value && !!field.checked === checked)) continue;
    Object.assign(field, { value, checked });
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
    unfold(field);
  }
}

function restore() {
  const forms = [...document.querySelectorAll(FORMS)];
  if (!forms.length) return;
  for (const name of kept().keys()) if (!forms.some(form => nameOf(form) === name)) kept().delete(name);
  for (const form of forms) {
    const { version, edits } = JSON.parse(kept().get(nameOf(form)) || '{}');
    const changed = version !== form.getAttribute('data-keep');
    if (edits && (changed || !restored.has(form))) {
      enterAgain(form, edits);
      remember(form);
      if (changed && fieldsIn(form).some(isEdited)) showRefusal(form, { message: 'The settings have changed meanwhile. These are the new ones, with your unsaved edits.' });
    }
    restored.add(form);
  }
}

document.addEventListener('shown', restore);

document.addEventListener('input', event => {
  const form = formOf(event);
  if (form && restored.has(form)) remember(form);
});

document.addEventListener('reset', event => {
  const form = formOf(event);
  if (!form) return;
  kept().delete(nameOf(form));
  showRefusal(form);
});

// Until the answer comes, the saved settings must not be taken for somebody else's change.
document.addEventListener('submit', event => {
  const form = formOf(event);
  if (!form) return;
  kept().delete(nameOf(form));
  form.addEventListener('answered', answer => {
    const reviewing = document.querySelector(`dialog[open] [form="${CSS.escape(form.id)}"]`);
    if (!reviewing && !/** @type {CustomEvent<string>} */ (answer).detail) return;
    remember(form);
    restore();
  }, { once: true });
});

// The Save button of a review whose form has been replaced.
document.addEventListener('click', event => {
  const button = /** @type {Element} */ (event.target).closest('button[name=review]');
  if (button instanceof HTMLButtonElement && !button.form) reveal('<h2>Nothing was saved, because the settings have changed meanwhile.</h2><p>Your edits are still in the form. Review them again.</p>');
});
