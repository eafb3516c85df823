// The page that edits stack files: keeps a draft, and previews the changes after a pause in typing. Each
// preview brings the fields for the files and variables that the stack files name.
// @ts-check
import { discardDraft, draftOf, inputsOf, saveDraft, survivesReload } from './draft.js';
import { askPlan, showMessage } from './forms.js';
import { escaped } from './session.js';
import { MAX_BYTES, base64, stackText } from './uploads.js';

/** @type {{ morph(old: Element, html: string, options: object): void }} */
const morpher = /** @type {any} */ (globalThis).Idiomorph;
const PAUSE_MS = 500;
/** The names of the fields whose values are in the draft's memory. */
const REMEMBERED = /^(variable|unset)\./;

/** @type {number | undefined} */
let later;
/** Counts the edits and previews, so that a late answer does not replace a newer one. */
let latest = 0;
/** Whether the page says that the last deploy did not succeed. */
let failed = false;
/** One for each stack file, as soon as their script has arrived. @type {Promise<import('./yaml-editor.js').YamlEditor[]>} */
let editors = Promise.resolve([]);

const editor = () => /** @type {HTMLFormElement | null} */ (document.querySelector('form#deploy'));
/** The stack whose page this is; empty on the page for a new one. */
const stack = () => editor()?.dataset.stack || '';
/** @param {string} name */
const field = name => /** @type {HTMLInputElement} */ (editor()?.elements.namedItem(name));

/** The hidden fields that have the texts of the stack files. */
function files() {
  return [...document.querySelectorAll('#files [data-name]')].filter(file => file instanceof HTMLInputElement);
}

/** Replaces the editors with one for each stack file. Only pages with such a file load their script. */
function renewEditors() {
  const wanted = files();
  editors = editors.then(async old => {
    for (const one of old) one.destroy();
    if (!wanted.length) return [];
    const script = await import('./yaml-editor.js').catch(() => undefined);
    return wanted.flatMap((file, i) => {
      const host = /** @type {Element} */ (file.nextElementSibling);
      if (script) return new script.YamlEditor(host, file, i ? file.dataset.name || '' : 'File');
      host.outerHTML = '<p class="error" role="alert">The editor could not be loaded. Reload the page.</p>';
      return [];
    });
  });
}

/**
 * @param {number} index of the stack file
 * @param {number} [line]
 */
const focusFile = async (index, line) => (await editors)[index]?.focus(line);

/** Shows the errors and warnings of the preview at their lines. */
async function showNotes() {
  const all = await editors;
  const notes = [...document.querySelectorAll('#plan [data-line]')].filter(note => note instanceof HTMLElement);
  for (const [i, file] of files().entries()) {
    all[i]?.showNotes(notes.filter(note => note.dataset.file === file.dataset.name).map(note => ({
      line: Number(note.dataset.line),
      text: note.dataset.short || '',
      mark: note.querySelector('.mark.bad') ? 'bad' : 'warn',
    })));
  }
}

/** The heading and the bar at the bottom say what the deploy would do. */
function updateSummary() {
  const plan = document.querySelector('#plan [data-summary]');
  if (!(plan instanceof HTMLElement)) return;
  for (const mark of document.querySelectorAll('.sentence > .mark, #deploy > footer .mark')) {
    mark.className = `mark ${plan.dataset.mark}`;
    const sentence = mark.nextElementSibling;
    if (sentence && sentence.textContent !== plan.dataset.summary) sentence.textContent = plan.dataset.summary || '';
  }
}

/** @param {string} message empty to hide the last one */
function showError(message) {
  const place = editor()?.querySelector('footer > .error');
  if (!place) return;
  place.textContent = message;
  place.toggleAttribute('hidden', !message);
}

const texts = () => files().map(file => ({ name: file.dataset.name || '', text: file.value }));

function deployedTexts() {
  return [...document.querySelectorAll('[data-deployed]')].map(file => ({
    name: file.getAttribute('data-deployed') || '',
    text: (file.getAttribute('value') || '').replace(/\r\n?/g, '\n'),
  }));
}

/**
 * Gives each stack file an editor.
 * @param {import('./draft.js').StackFile[]} all
 */
function showFiles(all) {
  document.getElementById('files')?.replaceChildren(...all.map(({ name, text }, i) => {
    const file = document.createElement('div');
    const suffix = i ? i + 1 : '';
    file.className = 'stack';
    file.innerHTML = `<div class="actions stack-file"><h3>${escaped(name)}</h3>
      <label class="btn">Choose a file…<input type="file" class="sr-only" data-choose="${i}"></label>
      ${all.length > 1 ? `<button type="button" class="plain" data-remove-file="${i}">Remove</button>` : ''}</div>
      <input type="hidden" name="name${suffix}"><input type="hidden" name="file${suffix}"><div class="editor"></div>`;
    const [nameField, textField] = file.querySelectorAll('[type=hidden]');
    nameField.setAttribute('value', name);
    textField.setAttribute('data-name', name);
    textField.setAttribute('value', text.replace(/\r\n?/g, '\n'));
    return file;
  }));
  field('names').value = all.map(file => file.name).join('\n');
  // Renews the command.
  field('names').dispatchEvent(new Event('input', { bubbles: true }));
  renewEditors();
}

/** Puts what the user has entered into the fields that a preview has brought. */
function fillInputs() {
  const { fields, uploads } = inputsOf(stack());
  for (const input of document.getElementById('inputs')?.querySelectorAll('input') || []) {
    if (input.type === 'file') {
      const chosen = new DataTransfer();
      const upload = uploads.get(input.dataset.upload || '');
      if (upload) chosen.items.add(upload.file);
      input.files = chosen.files;
    } else if (input.type === 'checkbox') {
      input.checked = fields.has(input.name);
    } else if (input.value !== (fields.get(input.name) || '')) {
      input.value = fields.get(input.name) || '';
    }
  }
}

function hasInputs() {
  const { fields, uploads } = inputsOf(stack());
  return fields.size + uploads.size > 0;
}

function showDraftNotice() {
  const draft = draftOf(stack());
  document.getElementById('draft')?.toggleAttribute('hidden', !draft);
  document.getElementById('outdated')?.toggleAttribute('hidden', !draft || draft.version === editor()?.dataset.version);
  const note = document.querySelector('#draft [data-note]');
  if (!draft || !note) return;
  if (draft.hadInputs && !hasInputs()) note.textContent = 'The reload has dropped its new values and files: enter them again.';
  else if (!survivesReload(stack())) note.textContent = 'The browser cannot store it, so a reload drops it.';
  else note.textContent = hasInputs() ? 'A reload keeps its text, but not new values and files.' : 'It stays in this tab.';
}

/** Fills the form with the draft, or else with the last deploy. */
function load() {
  const draft = draftOf(stack());
  showFiles(draft?.files || deployedTexts());
  field('stack').value = draft ? draft.name : stack();
  field('prune').checked = !!draft?.prune;
  fillInputs();
  showDraftNotice();
  preview();
}

/** After each edit. */
function edited() {
  const [name, prune, all] = [field('stack').value, field('prune').checked, texts()];
  const version = draftOf(stack())?.version ?? editor()?.dataset.version ?? '';
  if (name !== stack() || prune || hasInputs() || JSON.stringify(all) !== JSON.stringify(deployedTexts())) {
    saveDraft(stack(), { version, name, prune, files: all, hadInputs: hasInputs() });
  } else {
    discardDraft(stack());
  }
  showDraftNotice();
  showError('');
  outdatePreview();
  later = setTimeout(preview, PAUSE_MS);
}

/** The preview no longer matches what would be deployed. */
function outdatePreview() {
  editor()?.querySelector('[name=previewed]')?.setAttribute('disabled', '');
  clearTimeout(later);
  return ++latest;
}

/** @param {import('./forms.js').Message} why */
const noPreview = why => `<section class="section" data-mark="bad" data-summary="There is no preview."><header><h2>Changes</h2></header>${showMessage(document.createElement('p'), why).outerHTML}</section>`;

/** Shows what the stack files would change, and the fields for what they name. */
async function preview() {
  const request = outdatePreview();
  const form = editor();
  const [plan, inputs] = [document.getElementById('plan'), document.getElementById('inputs')];
  if (!form || !plan || !inputs || form.querySelector('[data-preview]:disabled')) return;
  const complete = files().every(file => file.value);
  let html = `<p hidden data-mark="${draftOf(stack()) ? 'warn' : 'neutral'}" data-summary="Paste or choose the stack file."></p>`;
  if (complete) {
    const answer = await askPlan('/do/preview', Object.fromEntries(new FormData(form)));
    html = answer.refusal ? noPreview(answer.refusal) : answer.html;
  }
  if (request !== latest || form !== editor()) return;
  const focused = plan.contains(document.activeElement) && document.activeElement !== plan;
  plan.innerHTML = html;
  if (focused) plan.focus({ preventScroll: true });
  const fresh = plan.querySelector('[data-inputs]');
  fresh?.remove();
  if (fresh || !complete) morpher.morph(inputs, fresh?.innerHTML || '', { morphStyle: 'innerHTML', ignoreActiveValue: true });
  fillInputs();
  updateSummary();
  showNotes();
}

/** Previews, and leads to the result: the changes, or else the first thing that the user has yet to give. */
async function showChanges() {
  const button = editor()?.querySelector('[data-preview]');
  const empty = files().findIndex(file => !file.value);
  if (empty >= 0) {
    showError(`${files()[empty].dataset.name} is empty. Type or paste its text, or choose a file.`);
    return focusFile(empty);
  }
  // The new plan has new boxes.
  for (const box of editor()?.querySelectorAll('[data-accept]') ?? []) box.setAttribute('disabled', '');
  if (!button || !editor()?.reportValidity()) return;
  // Registries are asked, which may take seconds.
  button.textContent = 'Checking…';
  const request = latest + 1;
  await preview();
  button.textContent = 'Show the changes';
  if (request !== latest) return;
  const needed = document.querySelector('#inputs [data-needed]');
  const shown = document.querySelector('#plan > section:not([hidden])');
  const target = shown ? document.getElementById('plan') : needed;
  if (!(target instanceof HTMLElement)) return;
  target.scrollIntoView({ block: shown ? 'start' : 'center' });
  target.focus({ preventScroll: true });
}

/** @param {HTMLElement} note of an error */
function goToLine(note) {
  focusFile(files().findIndex(file => file.dataset.name === note.dataset.file), Number(note.dataset.line));
}

/**
 * @param {number} index of the stack file that it replaces
 * @param {File} file
 */
async function chooseStackFile(index, file) {
  if (file.size > MAX_BYTES) return showError(`${file.name} has more than 5 MB.`);
  const text = await stackText(file).catch((/** @type {Error} */ failure) => failure);
  if (text instanceof Error) return showError(text.message);
  showFiles(texts().map((old, i) => (i === index ? { name: file.name, text } : old)));
  edited();
  focusFile(index);
}

/**
 * @param {string} path as the stack files name it
 * @param {File | undefined} file none to go back to the kept content
 */
async function upload(path, file) {
  const { uploads } = inputsOf(stack());
  let bytes = file?.size || 0;
  for (const [other, chosen] of uploads) {
    if (other === path || !document.querySelector(`[data-upload="${CSS.escape(other)}"]`)) uploads.delete(other);
    else bytes += chosen.file.size;
  }
  outdatePreview();
  let error = bytes > MAX_BYTES ? `${file?.name} was not added: the files would have more than 5 MB together.` : '';
  try {
    if (file && !error) uploads.set(path, { file, base64: await base64(file) });
  } catch {
    error = `${file?.name} cannot be read.`;
  }
  fillInputs();
  edited();
  showError(error);
}

document.addEventListener('shown', () => {
  if (!editor()) return renewEditors();
  const failedBefore = failed;
  failed = !!document.getElementById('failed-deploy');
  // The page renews the form when it shows another stack, or another deploy of this one.
  if (!files().length) load();
  // A rollback changes what the file is compared with.
  else if (failed !== failedBefore) preview();
  updateSummary();
});

// Values are sent from the draft's memory, because their fields come and go with the previews.
document.addEventListener('formdata', event => {
  if (event.target !== editor()) return;
  const sent = /** @type {FormDataEvent} */ (event).formData;
  const { fields, uploads } = inputsOf(stack());
  for (const name of [...sent.keys()].filter(name => REMEMBERED.test(name))) sent.delete(name);
  for (const [name, value] of fields) sent.set(name, value);
  for (const [path, chosen] of uploads) sent.set(`upload.${path}`, chosen.base64);
});

document.addEventListener('input', event => {
  const input = /** @type {HTMLInputElement} */ (event.target);
  if (!input.closest('#deploy') || input.matches('[type=hidden], [data-accept]')) return;
  if (input.type === 'file') {
    const file = input.files?.[0];
    if (input.dataset.upload) upload(input.dataset.upload, file);
    else if (file) chooseStackFile(Number(input.dataset.choose), file);
    return;
  }
  if (REMEMBERED.test(input.name)) {
    const { fields } = inputsOf(stack());
    if (input.type === 'checkbox' ? input.checked : input.value) fields.set(input.name, input.value);
    else fields.delete(input.name);
  }
  edited();
});

document.addEventListener('click', event => {
  const button = /** @type {Element} */ (event.target).closest('#deploy button');
  if (!(button instanceof HTMLButtonElement)) return;
  const action = button.dataset;
  if ('preview' in action) showChanges();
  if ('goToLine' in action) goToLine(/** @type {HTMLElement} */ (button.closest('[data-line]')));
  if (action.secret) document.querySelector('#create-secret [name=name]')?.setAttribute('value', action.secret);
  if (action.forget) upload(action.forget, undefined);
  if ('discard' in action) {
    discardDraft(stack());
    showError('');
    load();
    focusFile(0);
  }
  if ('addFile' in action || action.removeFile) {
    const all = texts().filter((_, i) => String(i) !== action.removeFile);
    showFiles('addFile' in action ? [...all, { name: `override${all.length}.yml`, text: '' }] : all);
    edited();
    focusFile(files().length - 1, 1);
  }
});

// Enter in a field must not deploy a preview that is out of sight.
document.addEventListener('keydown', event => {
  if (event.key !== 'Enter' || !/** @type {Element} */ (event.target).matches('#deploy input:not([type=file])')) return;
  event.preventDefault();
  showChanges();
});

// The content of a secret does not stay in the page.
document.addEventListener('close', event => {
  const dialog = /** @type {Element} */ (event.target);
  if (dialog.id === 'create-secret') dialog.querySelector('form')?.reset();
}, true);

document.addEventListener('answered', event => {
  if (/** @type {Element} */ (event.target).closest('#create-secret:not([open])')) showChanges();
  if (event.target !== editor()) return;
  if (/** @type {CustomEvent<string>} */ (event).detail) {
    preview();
  } else {
    discardDraft(stack());
    history.pushState(null, '', `/stacks/${encodeURIComponent(field('stack').value.trim())}`);
    dispatchEvent(new PopStateEvent('popstate'));
    scrollTo(0, 0);
  }
});
