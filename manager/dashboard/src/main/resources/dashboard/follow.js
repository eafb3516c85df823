// The form with which a stack follows a repository. Its plan appears inside it, so that the manager need not send the
// values of variables back.
// @ts-check
import { askPlan, showRefusal } from './forms.js';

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
  showRefusal(form);
  button.textContent = 'Reading the repository…';
  const { html, refusal } = await askPlan('/do/plan-follow', Object.fromEntries(new FormData(form)));
  button.textContent = 'Show the changes';
  if (request !== latest) return;
  showRefusal(form, refusal);
  form.querySelector('.error')?.scrollIntoView();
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
    const target = /** @type {Element} */ (event.target);
    const form = target.closest('[data-follow]');
    if (form && !target.matches('[data-accept]')) showPlan(form, '');
  });
}

// Values of variables do not stay in the page.
document.addEventListener('close', event => {
  const form = /** @type {Element} */ (event.target).querySelector('[data-follow]');
  if (!(form instanceof HTMLFormElement)) return;
  form.reset();
  showRefusal(form);
  showPlan(form, '');
}, true);
