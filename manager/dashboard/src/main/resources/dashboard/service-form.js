// The forms of services and volumes: keeps a draft, and asks for the plan after each pause in typing. Save is possible
// only while the plan on the page is that of the fields.
// @ts-check
import { discardDraft, draftOf, inputsOf, saveDraft } from './draft.js';
import { addRow, clearMistakes, edits, fieldsIn, fill, find, offerObjects, showLoads, showMistake, showTimes, toggleRow, writeSchedule } from './form-fields.js';
import { askPlan, showMessage } from './forms.js';

/** @typedef {import('./draft.js').Draft & { fields: Record<string, string> }} FormDraft */

const PAUSE_MS = 400;
/** The plan of an image asks its registry, so it waits until the name is complete. */
const IMAGE_PAUSE_MS = 1500;
/** The fields that may hold passwords: variables, and commands with their arguments. They stay in memory. */
const CONFIDENTIAL = /^(env\.|args$|entrypoint$|health-cmd$|muster\.backup\.before$)|\.command$/;

/** The form that has got its draft. A poll may turn it into that of another service, or of newer settings. */
let shown = { form: /** @type {Element | null} */ (null), key: '' };
/** @type {number | undefined} */
let later;
/** Counts the edits, so that a late answer does not replace a newer one. */
let latest = 0;
let saving = false;

const theForm = () => /** @type {HTMLFormElement | null} */ (document.getElementById('service-form'));
/** @param {string} selector */
const inPlan = selector => /** @type {HTMLButtonElement} */ (document.querySelector(`#form-plan ${selector}`));

/** @param {string} text */
function notify(text) {
  inPlan('[data-notice]').textContent = text;
  inPlan('[data-notice]').hidden = !text;
}

/**
 * @param {HTMLFormElement} form
 * @param {string} text
 */
function setStatus(form, text) {
  inPlan('[role=status]').textContent = text;
  form.querySelectorAll('.unsaved b')[0].textContent = text;
}

/**
 * @param {HTMLFormElement} form
 * @param {Record<string, string>} values
 */
function keepDraft(form, values) {
  const key = form.dataset.draft || '';
  const all = Object.entries(values);
  discardDraft(key);
  if (!all.length) return;
  const memory = inputsOf(key).fields;
  for (const [name, value] of all) if (CONFIDENTIAL.test(name)) memory.set(name, value);
  const fields = Object.fromEntries(all.filter(([name]) => !memory.has(name)));
  saveDraft(key, { version: form.dataset.state || '', hadInputs: memory.size > 0, fields });
}

/** @param {HTMLFormElement} form */
function restoreDraft(form) {
  const key = form.dataset.draft || '';
  const draft = /** @type {FormDraft | null} */ (draftOf(key));
  const memory = inputsOf(key).fields;
  const complete = fill(form, { ...draft?.fields, ...Object.fromEntries(memory) });
  notify([
    draft && draft.version !== form.dataset.state ? 'The settings have changed meanwhile. These are the new ones, with your edits.' : '',
    draft?.hadInputs && !memory.size ? 'The reload has dropped your variables and commands: enter them again.' : '',
    complete ? '' : 'A field that you had edited no longer exists.',
  ].join(' ').trim());
  edited(form, 0);
}

/**
 * @param {HTMLFormElement} form
 * @param {number} pause
 */
function edited(form, pause) {
  const values = edits(form);
  const any = Object.keys(values).length > 0;
  keepDraft(form, values);
  showLoads(form);
  latest++;
  clearTimeout(later);
  later = setTimeout(() => plan(form), pause);
  inPlan('[data-save]').disabled = true;
  inPlan('[data-answer]').ariaBusy = String(any);
  inPlan('[data-advice]').hidden = any;
  inPlan('> footer').hidden = !any;
  form.querySelector('.unsaved')?.toggleAttribute('hidden', !any);
  setStatus(form, any ? 'Checking…' : '');
  if (any) return;
  clearMistakes(form);
  inPlan('[data-answer]').replaceChildren();
}

/**
 * Shows the plan, or the mistakes: under their fields, and as a list in place of the plan.
 * @param {HTMLFormElement} form
 * @param {Element[]} parts
 */
function showAnswer(form, parts) {
  const place = inPlan('[data-answer]');
  const mistakes = parts.filter(part => part.matches('.mistake'));
  clearMistakes(form);
  for (const mistake of mistakes) {
    const label = showMistake(form, mistake);
    if (label) mistake.prepend(`${label}: `);
  }
  for (const part of parts) {
    const old = find(place, 'data-part', part.getAttribute('data-part') || '');
    if (old) part.toggleAttribute('open', old.hasAttribute('open'));
  }
  place.replaceChildren(...parts);
  place.ariaBusy = 'false';
  const save = document.getElementById('form-save')?.dataset;
  inPlan('[data-save]').disabled = !save;
  inPlan('[data-save]').textContent = save?.button || 'Save';
  setStatus(form, save ? `${save.count} unsaved ${save.count === '1' ? 'change' : 'changes'}` : mistakes.length ? 'Cannot be saved' : '');
}

/** @param {import('./forms.js').Message & { status?: number }} refusal */
function mistake(refusal) {
  const place = Object.assign(document.createElement('p'), { className: 'mistake' });
  // The next poll brings the new settings.
  if (refusal.status === 409) return showMessage(place, { message: 'The settings have changed meanwhile. Loading them…' });
  return showMessage(place, refusal.status ? refusal : { message: `${refusal.message} Press Enter in a field to try again.` });
}

/** @param {HTMLFormElement} form */
async function plan(form) {
  clearTimeout(later);
  later = undefined;
  if (!form.isConnected) return;
  showTimes(form);
  const values = edits(form);
  if (!Object.keys(values).length) return;
  const mine = ++latest;
  const hidden = [...form.querySelectorAll('input')].filter(field => field.type === 'hidden').map(field => [field.name, field.value]);
  const { html, refusal } = await askPlan(form.dataset.plan || '', { ...Object.fromEntries(hidden), ...values }, AbortSignal.timeout(60000));
  const parts = refusal ? [mistake(refusal)] : [...new DOMParser().parseFromString(html, 'text/html').body.children];
  if (mine === latest && form.isConnected) showAnswer(form, parts);
}

/**
 * Adds an empty row if the address asks for one, as in ?add=route. A reload does not add another.
 * @param {HTMLFormElement} form
 */
function addAskedRow(form) {
  const address = new URL(location.href);
  const button = find(form, 'data-add-row', `${address.searchParams.get('add')}.new`);
  if (!button || button.matches(':disabled')) return;
  address.searchParams.delete('add');
  history.replaceState(null, '', address);
  fieldsIn(addRow(button))[0].focus();
}

/**
 * live.js sends the plan. Until the answer comes, the saved settings must not be taken for somebody else's change.
 * @param {HTMLElement} sent
 */
function awaitSaved(sent) {
  const key = theForm()?.dataset.draft || '';
  saving = true;
  inPlan('[data-save]').disabled = true;
  sent.addEventListener('answered', event => {
    const error = /** @type {CustomEvent<string>} */ (event).detail;
    const form = theForm();
    saving = false;
    if (!error) discardDraft(key);
    if (form?.dataset.draft !== key) return;
    if (error) {
      restoreDraft(form);
      notify(error);
      return;
    }
    history.pushState(null, '', sent.dataset.next);
    dispatchEvent(new PopStateEvent('popstate'));
    scrollTo(0, 0);
  }, { once: true });
}

/** @param {Event} event */
function formOf(event) {
  return /** @type {Element} */ (event.target).closest('#service-form') ? theForm() : null;
}

document.addEventListener('shown', () => {
  const form = theForm();
  const before = shown;
  if (saving) return;
  shown = { form, key: form?.parentElement?.dataset.keep || '' };
  if (!form) return;
  if (before.form !== form || before.key !== shown.key) restoreDraft(form);
  addAskedRow(form);
  offerObjects(form);
  showLoads(form);
  if (later === undefined) showTimes(form);
});

document.addEventListener('input', event => {
  const form = formOf(event);
  if (!form) return;
  const field = /** @type {HTMLInputElement} */ (event.target);
  const picker = field.closest('.picker');
  if (picker) writeSchedule(picker);
  notify('');
  clearMistakes(field.closest('div.field') || field);
  edited(form, /(^|\.)image$/.test(field.name) ? IMAGE_PAUSE_MS : PAUSE_MS);
});

document.addEventListener('click', event => {
  const form = theForm();
  const button = /** @type {Element} */ (event.target).closest('button');
  if (!form || !button?.matches('#form-plan [data-discard], [data-add-row], [data-remove-row]')) return;
  const row = button.closest('.row');
  if ('discard' in button.dataset) {
    fill(form, {});
    notify('');
    document.getElementById('form-plan')?.focus();
  } else if (!row) {
    fieldsIn(addRow(button))[0].focus();
    offerObjects(form);
  } else if (row.matches('.added')) {
    /** @type {HTMLElement | null | undefined} */ (row.parentElement?.querySelector('[data-add-row]'))?.focus();
    row.remove();
  } else {
    toggleRow(row);
  }
  edited(form, 0);
});

document.addEventListener('click', event => {
  const field = /** @type {Element} */ (event.target).closest('[data-shell]')?.parentElement;
  for (const command of field ? fieldsIn(field) : []) {
    command.value = `sh -c '${command.value.trim().replaceAll("'", "'\\''")}'`;
    command.focus();
    command.dispatchEvent(new Event('input', { bubbles: true }));
  }
});

// The button in a backup's row chooses that backup. The next time, the dialog begins with its own choice again.
document.addEventListener('click', event => {
  const button = /** @type {HTMLElement | null} */ (/** @type {Element} */ (event.target).closest('[data-backup]'));
  const dialog = document.getElementById(button?.dataset.dialog || '');
  const choice = dialog?.querySelector('select');
  if (!choice) return;
  const choose = (/** @type {string} */ backup) => {
    choice.value = backup;
    choice.dispatchEvent(new Event('input', { bubbles: true }));
  };
  const usual = choice.value;
  choose(button?.dataset.backup || '');
  dialog?.addEventListener('close', () => choose(usual), { once: true });
});

// Review, or Enter in a field.
document.addEventListener('submit', async event => {
  const form = formOf(event);
  const sent = /** @type {HTMLElement} */ (event.target);
  if (sent.matches('#form-save')) awaitSaved(sent);
  if (!form) return;
  await plan(form);
  const place = /** @type {HTMLElement | null} */ (form.querySelector('[aria-invalid]:not([hidden])') || document.getElementById('form-plan'));
  place?.focus({ preventScroll: true });
  place?.scrollIntoView({ block: place.id === 'form-plan' ? 'nearest' : 'center' });
});
