// The form with which a stack follows a repository. Its plan appears inside it, so that the manager need not send the
// values of variables back.
// @ts-check
import { sessionHeader } from './session.js';

/** Counts the edits and requests, so that the plan of earlier settings is never shown. */
let latest = 0;

/**
 * @param {Element} form
 * @param {string} html empty to remove the plan
 */
function showPlan(form, html) {
  const plan = /** @type {HTMLElement} */ (form.querySelector('[data-plan]'));
  plan.innerHTML = html;
  plan.hidden = !html;
  plan.scrollIntoView();
  if (html) plan.focus({ preventScroll: true });
  return ++latest;
}

/** @param {HTMLFormElement} form */
async function preview(form) {
  const request = showPlan(form, '');
  const button = /** @type {HTMLElement} */ (form.querySelector('[data-plan-button]'));
  const error = /** @type {HTMLElement} */ (form.querySelector('.error'));
  error.hidden = true;
  button.textContent = 'Reading the repository…';
  let [html, message] = ['', ''];
  try {
    const body = JSON.stringify(Object.fromEntries(new FormData(form)));
    const answer = await fetch('/do/plan-follow', { method: 'POST', headers: sessionHeader(), body });
    if (answer.ok) html = await answer.text();
    else message = (await answer.json()).message;
  } catch {
    message = 'The manager has not responded. Nothing was changed.';
  }
  button.textContent = 'Show the changes';
  if (request !== latest) return;
  error.textContent = message;
  error.hidden = !message;
  error.scrollIntoView();
  showPlan(form, html);
}

// Only the plan's own button deploys.
document.addEventListener('submit', event => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (!form.matches('[data-follow]') || event.submitter?.matches('[name=previewed]')) return;
  event.preventDefault();
  event.stopPropagation();
  preview(form);
}, true);

for (const type of ['input', 'answered']) {
  document.addEventListener(type, event => {
    const form = /** @type {Element} */ (event.target).closest('[data-follow]');
    if (form) showPlan(form, '');
  });
}

// Values of variables do not stay in the page.
document.addEventListener('close', event => {
  const form = /** @type {Element} */ (event.target).querySelector('[data-follow]');
  if (!(form instanceof HTMLFormElement)) return;
  form.reset();
  form.querySelector('.error')?.setAttribute('hidden', '');
  showPlan(form, '');
}, true);
