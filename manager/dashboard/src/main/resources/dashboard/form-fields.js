// The fields of the forms of services and volumes: their rows, which of them are edited, their mistakes, and the next
// times and the present load that stand beside some of them.
// @ts-check
import { sessionHeader } from './session.js';

/** @typedef {HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement} Field */

/** Where the target stands on a gauge, in per cent of its width. */
const TARGET_AT = 75;
const SCHEDULE_NAMES = new Map([['@hourly', '0 * * * *'], ['@daily', '0 0 * * *'], ['@weekly', '0 0 * * 0'], ['@monthly', '0 0 1 * *']]);
/** The schedules that the controls can show: minute, hour, and weekday or day of the month. */
const SIMPLE_SCHEDULE = /^([0-5]?\d) (?:\* \* \* \*|([01]?\d|2[0-3]) (?:\* \* (?:\*|([0-6]))|([1-9]|1\d|2[0-8]) \* \*))$/;

/** @param {ParentNode} parent */
export function fieldsIn(parent) {
  return /** @type {Field[]} */ ([...parent.querySelectorAll('[name]:not([type=hidden])')]);
}

/**
 * @param {ParentNode} parent
 * @param {string} attribute
 * @param {string} value
 */
export function find(parent, attribute, value) {
  return /** @type {HTMLElement | null} */ (parent.querySelector(`[${attribute}="${CSS.escape(value)}"]`));
}

/**
 * @param {HTMLFormElement} form
 * @param {string} name
 */
const named = (form, name) => /** @type {Field | RadioNodeList | null} */ (form.elements.namedItem(name));

/** @param {Field} field */
function isChanged(field) {
  if (field.disabled || field.closest('[data-when][hidden]')) return false;
  if (field instanceof HTMLSelectElement) return !field.selectedOptions[0]?.defaultSelected;
  return field instanceof HTMLInputElement && field.type === 'radio' ? field.checked && !field.defaultChecked : field.value !== field.defaultValue;
}

/**
 * Hides the fields that do not apply, marks those that are edited, and returns their values.
 * @param {HTMLFormElement} form
 * @returns {Record<string, string>}
 */
export function edits(form) {
  for (const part of form.querySelectorAll('[data-when]')) {
    const [name, value] = (part.getAttribute('data-when') || '').split('=');
    const row = part.closest('[data-row]')?.getAttribute('data-row');
    part.toggleAttribute('hidden', !!name && !value.split('|').includes(named(form, row ? `${row}.${name}` : name)?.value ?? ''));
  }
  // A value such as 1h brings its own unit.
  for (const unit of form.querySelectorAll('.field-unit')) {
    const field = unit.parentElement?.querySelector('input');
    unit.toggleAttribute('hidden', !/^[\d.]*$/.test((field?.value || field?.placeholder || '').trim()));
  }
  const changed = fieldsIn(form).filter(field => field.classList.toggle('changed', isChanged(field))).map(field => [field.name, field.value]);
  const removed = [...form.querySelectorAll('.row.removed')].map(row => [`${row.getAttribute('data-row')}.remove`, '1']);
  return Object.fromEntries([...changed, ...removed]);
}

/**
 * Opens the sections around an element.
 * @param {Element} element
 */
export function unfold(element) {
  for (let section = element.closest('details'); section; section = section.parentElement?.closest('details') ?? null) {
    section.open = true;
  }
}

/**
 * Offers the secrets, configs and networks that exist now.
 * @param {HTMLFormElement} form
 */
export function offerObjects(form) {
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
 * @param {string} name empty for the next free one
 */
export function addRow(button, name = '') {
  const template = /** @type {HTMLTemplateElement} */ (button.previousElementSibling);
  const last = template.previousElementSibling;
  const number = last?.matches('.added') ? Number(last.getAttribute('data-row')?.match(/\d+$/)?.[0]) + 1 : 1;
  const row = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
  row.dataset.row = name || `${button.dataset.addRow}${number}`;
  for (const field of fieldsIn(row)) field.name = row.dataset.row + field.name.slice(field.name.lastIndexOf('.'));
  row.classList.add('added');
  template.before(row);
  unfold(row);
  return row;
}

/**
 * Marks a stored row as removed, or takes that back.
 * @param {Element} row
 */
export function toggleRow(row) {
  const removed = row.classList.toggle('removed');
  for (const field of fieldsIn(row)) field.disabled = removed;
  const button = row.querySelector('[data-remove-row]');
  if (button) button.textContent = removed ? 'Keep' : 'Remove';
}

/**
 * Shows the stored settings with these edits.
 * @param {HTMLFormElement} form
 * @param {Record<string, string>} values
 * @returns {boolean} whether the form has a field for each of them
 */
export function fill(form, values) {
  for (const row of form.querySelectorAll('.row.added')) row.remove();
  form.querySelectorAll('.row.removed').forEach(toggleRow);
  form.reset();
  let complete = true;
  for (const [name, value] of Object.entries(values).sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))) {
    const rowName = name.slice(0, name.lastIndexOf('.'));
    const adder = find(form, 'data-add-row', rowName.replace(/\d+$/, ''));
    const row = find(form, 'data-row', rowName) || (adder && addRow(adder, rowName));
    const field = named(form, name);
    const place = find(form, 'name', name) || (name.endsWith('.remove') ? row : null);
    if (!place || place.matches(':disabled')) {
      complete = false;
      continue;
    }
    if (field instanceof HTMLSelectElement && ![...field.options].some(option => option.value === value)) field.add(new Option(value));
    if (field) field.value = value;
    else toggleRow(place);
    unfold(place);
  }
  form.querySelectorAll('.picker').forEach(readSchedule);
  return complete;
}

/**
 * The controls of a schedule.
 * @param {Element} picker
 */
function controls(picker) {
  const all = /** @type {HTMLInputElement[]} */ ([...picker.querySelectorAll('input, select')]);
  return Object.fromEntries(all.map(control => [control.dataset.pick || 'cron', control]));
}

/** @param {string} schedule */
const asFields = schedule => SCHEDULE_NAMES.get(schedule) ?? schedule;

/** @param {Element} picker */
function showControls(picker) {
  const repeat = controls(picker).repeat.value;
  for (const part of picker.querySelectorAll('[data-for]')) part.toggleAttribute('hidden', !part.getAttribute('data-for')?.split(' ').includes(repeat));
}

/**
 * Sets the controls of a schedule to its cron expression.
 * @param {Element} picker
 */
function readSchedule(picker) {
  const { cron, repeat, minute, time, weekday, day } = controls(picker);
  const [simple, minutes, hour, ofWeek, ofMonth] = SIMPLE_SCHEDULE.exec(asFields(cron.value)) ?? [];
  if (simple) minute.value = String(Number(minutes));
  if (hour) time.value = `${hour.padStart(2, '0')}:${minutes.padStart(2, '0')}`;
  if (ofWeek) weekday.value = ofWeek;
  if (ofMonth) day.value = ofMonth;
  repeat.value = ofMonth ? 'month' : ofWeek ? 'week' : hour ? 'day' : simple ? 'hour' : cron.value && 'cron';
  showControls(picker);
}

/**
 * Sets the cron expression of a schedule to its controls. The manager refuses one with a part missing.
 * @param {Element} picker
 */
export function writeSchedule(picker) {
  const { cron, repeat, minute, time, weekday, day } = controls(picker);
  const at = time.value.split(':').filter(part => part).map(Number).reverse().join(' ');
  const chosen = { hour: `${minute.value.trim()} * * * *`, day: `${at} * * *`, week: `${at} * * ${weekday.value}`, month: `${at} ${day.value} * *` }[repeat.value] ?? '';
  if (repeat.value !== 'cron') cron.value = chosen === asFields(cron.defaultValue) ? cron.defaultValue : chosen;
  showControls(picker);
}

/** @param {Element} place a field, a row or the form */
export function clearMistakes(place) {
  for (const old of place.querySelectorAll('.mistake')) old.remove();
  for (const field of fieldsIn(place)) {
    field.removeAttribute('aria-invalid');
    field.removeAttribute('aria-describedby');
  }
}

/**
 * Puts a copy of a mistake under its field or row.
 * @param {HTMLFormElement} form
 * @param {Element} mistake
 * @returns {string} what the page calls that field; empty if it has none
 */
export function showMistake(form, mistake) {
  const name = mistake.getAttribute('data-field') || '';
  const place = find(form, 'name', name)?.closest('div.field:not([hidden])') || find(form, 'data-row', name);
  if (!place) return '';
  const copy = place.appendChild(/** @type {Element} */ (mistake.cloneNode(true)));
  copy.id = `mistake-${name}`;
  for (const field of fieldsIn(place).slice(0, 1)) {
    field.setAttribute('aria-invalid', 'true');
    field.setAttribute('aria-describedby', copy.id);
    unfold(field);
  }
  return (place.getAttribute('aria-label') || place.querySelector('span')?.textContent || '').trim();
}

/**
 * Draws the present load beside each target.
 * @param {HTMLFormElement} form
 */
export function showLoads(form) {
  for (const place of form.querySelectorAll('[data-target]')) {
    const name = place.getAttribute('data-target') || '';
    const now = /** @type {HTMLDataElement | null} */ (find(document, 'data-load', name));
    const share = now?.value ? Number(now.value) / Number(named(form, name)?.value) : NaN;
    const known = Number.isFinite(share) && share >= 0;
    place.querySelectorAll('b')[0].textContent = now?.textContent ?? '';
    place.querySelectorAll('span')[1].textContent = known ? `${Math.round(100 * share)}% of the target` : '';
    place.querySelectorAll('rect')[1].setAttribute('width', `${known ? Math.min(100, TARGET_AT * share) : 0}%`);
    place.classList.toggle('unknown', !known);
  }
}

/**
 * Asks the manager for the next times of each schedule that has changed since it last asked.
 * @param {HTMLFormElement} form
 */
export function showTimes(form) {
  for (const place of /** @type {NodeListOf<HTMLElement>} */ (form.querySelectorAll('[data-times]'))) {
    const name = place.dataset.times || '';
    const schedule = named(form, name)?.value.trim() ?? '';
    const query = String(new URLSearchParams({ schedule, zone: named(form, `${name}.options.zone`)?.value ?? '' }));
    // The answer says how far ahead the times are, so it lasts for a minute.
    const asked = `${query} ${Math.floor(Date.now() / 60000)}`;
    if (place.dataset.asked === asked) continue;
    place.dataset.asked = asked;
    const answer = schedule ? fetch(`/times?${query}`, { headers: sessionHeader() }).then(got => got.ok ? got.text() : '') : Promise.resolve('');
    answer.catch(() => '').then(html => {
      if (place.dataset.asked === asked) place.innerHTML = html.trim();
    });
  }
}
