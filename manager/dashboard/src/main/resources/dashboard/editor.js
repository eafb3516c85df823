// The editor for stack files: numbers the lines, has a field for each variable, and previews the changes after a pause
// in typing.
// @ts-check
import { escaped, sessionHeader } from './session.js';

const PAUSE_MS = 500;
const VARIABLE = /\$\{?([_a-zA-Z][_a-zA-Z0-9]*)/g;

/** @type {number | undefined} */
let later;

/** @returns {HTMLTextAreaElement[]} */
function files() {
  return [...document.querySelectorAll('#deploy textarea')].filter(area => area instanceof HTMLTextAreaElement);
}

/** The errors, by file name and line number. */
function mistakes() {
  /** @type {Map<string, string>} */
  const found = new Map();
  for (const note of document.querySelectorAll('#plan [data-line]')) {
    if (note instanceof HTMLElement) found.set(`${note.dataset.file}:${note.dataset.line}`, note.dataset.short || '');
  }
  return found;
}

/** Draws the layer under the text: the lines, with a mark on those that have errors. */
function number() {
  const errors = mistakes();
  for (const area of files()) {
    const lines = area.value.split('\n');
    area.rows = Math.max(20, lines.length);
    area.cols = Math.max(20, ...lines.map(line => line.length + 1));
    area.parentElement?.querySelector('ol')?.replaceChildren(...lines.map((text, i) => {
      const item = document.createElement('li');
      item.textContent = text;
      const mistake = errors.get(`${area.dataset.name}:${i + 1}`);
      if (mistake !== undefined) {
        item.className = 'err';
        const mark = document.createElement('i');
        mark.className = 'mark bad';
        const note = document.createElement('em');
        note.textContent = mistake;
        item.prepend(mark);
        item.append(note);
      }
      return item;
    }));
  }
}

/** Gives each variable that the files name a field, and keeps what was typed there. */
function variables() {
  const place = document.getElementById('variables');
  if (!place) return;
  const lines = files().flatMap(area => area.value.split('\n')).filter(line => !line.trimStart().startsWith('#'));
  const names = new Set(lines.flatMap(line => [...line.replaceAll('$$', '').matchAll(VARIABLE)].map(found => found[1])));
  // A file can also take a variable by its name alone.
  for (const lost of document.querySelectorAll('#plan [data-lost]')) names.add(lost.getAttribute('data-lost') || '');
  for (const label of [...place.children]) {
    if (label instanceof HTMLElement && !names.delete(label.dataset.variable || '') && !label.querySelector('input')?.value && !label.contains(document.activeElement)) label.remove();
  }
  for (const name of names) {
    const label = document.createElement('label');
    label.dataset.variable = name;
    label.textContent = `${name} `;
    const input = document.createElement('input');
    input.name = `variable.${name}`;
    input.type = 'password';
    input.autocomplete = 'new-password';
    input.placeholder = 'not set';
    label.append(input);
    place.append(label);
  }
}

/** The sentence on top says what the deploy would do. */
function updateSummary() {
  const plan = document.querySelector('#plan [data-summary]');
  const sentence = document.querySelector('.summary h1');
  const mark = document.querySelector('.summary > .mark');
  if (!(plan instanceof HTMLElement) || !sentence || !mark) return;
  sentence.textContent = plan.dataset.summary || '';
  mark.className = `mark ${plan.dataset.mark}`;
}

/** Shows what the stack file would change. */
async function preview() {
  const form = document.getElementById('deploy');
  const plan = document.getElementById('plan');
  if (!(form instanceof HTMLFormElement) || !plan || !form.reportValidity()) return;
  const answer = await fetch('/do/preview', {
    method: 'POST',
    headers: sessionHeader(),
    body: JSON.stringify(Object.fromEntries(new FormData(form))),
  });
  const text = await answer.text();
  plan.innerHTML = answer.ok ? text : `<p class="error">${escaped(JSON.parse(text).message)}</p>`;
}

const observer = new MutationObserver(() => { updateSummary(); number(); variables(); });

document.addEventListener('shown', () => {
  const plan = document.getElementById('plan');
  if (!plan) return;
  observer.observe(plan, { childList: true });
  if (!document.querySelector('#deploy .editor li')) { variables(); number(); }
  updateSummary();
});

document.addEventListener('input', event => {
  const form = /** @type {Element} */ (event.target).closest('#deploy');
  if (!(form instanceof HTMLFormElement)) return;
  if (event.target instanceof HTMLTextAreaElement) { variables(); number(); }
  form.querySelector(':scope > .error')?.setAttribute('hidden', '');
  // The preview no longer matches what would be deployed.
  form.querySelector('[name=previewed]')?.setAttribute('disabled', '');
  clearTimeout(later);
  later = setTimeout(() => {
    const button = form.querySelector('[data-preview]');
    if (form.checkValidity() && button instanceof HTMLButtonElement && !button.disabled) button.click();
  }, PAUSE_MS);
});

document.addEventListener('click', event => {
  if (/** @type {Element} */ (event.target).closest('#deploy [data-preview]')) preview();
});

document.addEventListener('answered', event => {
  const form = event.target;
  if (!(form instanceof HTMLFormElement) || form.id !== 'deploy') return;
  if (/** @type {CustomEvent<string>} */ (event).detail) {
    preview();
  } else {
    history.pushState(null, '', '/stacks/' + encodeURIComponent(String(new FormData(form).get('stack'))));
    dispatchEvent(new PopStateEvent('popstate'));
  }
});
