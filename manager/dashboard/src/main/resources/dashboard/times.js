// Local time. The manager writes each time as `14:30 UTC`, `14:30:05 UTC` or `2026-03-01 14:30 UTC`, also inside
// sentences. Wherever such a text enters the page, it is replaced, and its element gets the original as a tooltip.
// @ts-check

/** A no-break space before the zone, which Age.java writes, tells it from users' text. Without a date, it is today in UTC. */
const UTC = '\u00a0UTC';
const UTC_TIME = /\b(?:(\d{4}-\d\d-\d\d) )?(\d\d:\d\d)(:\d\d)?\u00a0UTC/g;
const VERBATIM = 'code, pre, textarea, [contenteditable], [data-lines]';

/**
 * The date and the time of day in the browser's zone.
 * @param {number} millisecond of the epoch
 */
export function local(millisecond) {
  const text = new Date(millisecond - new Date(millisecond).getTimezoneOffset() * 60000).toISOString();
  return { day: text.slice(0, 10), clock: text.slice(11, 19) };
}

/**
 * A time as the manager writes it.
 * @param {number} millisecond of the epoch
 */
export const utcText = millisecond => new Date(millisecond).toISOString().slice(0, 19).replace('T', ' ') + UTC;

/**
 * Converts the times in a text. They have a date unless it is today.
 * @param {string} text
 * @param {string[]} originals gets the times as they were
 */
export function localText(text, originals = []) {
  return text.replace(UTC_TIME, (whole, date, minute, second) => {
    const at = Date.parse(`${date || new Date().toISOString().slice(0, 10)}T${minute}${second || ''}Z`);
    if (Number.isNaN(at)) return whole;
    originals.push(whole);
    const { day, clock } = local(at);
    return day === local(Date.now()).day ? clock.slice(0, second ? 8 : 5) : `${day} ${clock.slice(0, 5)}`;
  });
}

/** @param {Text} node */
function convert(node) {
  const parent = node.parentElement;
  if (!node.data.includes(UTC) || !parent || parent.closest(VERBATIM)) return;
  /** @type {string[]} */
  const originals = [];
  const text = localText(node.data, originals);
  if (!originals.length) return;
  node.data = text;
  // The tooltip's first line is the element's own.
  const own = parent.title.split('\n').filter(line => line && !line.endsWith('UTC'));
  parent.title = [...own, ...originals].join('\n');
}

/**
 * Converts the times in a part of a page.
 * @param {Node} root
 */
function localize(root) {
  if (root instanceof Text) convert(root);
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) convert(/** @type {Text} */ (texts.currentNode));
}

/**
 * Parses a page, and converts its times beforehand, so that an update leaves unchanged and selected text alone.
 * @param {string} html
 */
export function localPage(html) {
  const page = Object.assign(document.createElement('template'), { innerHTML: html }).content;
  // An age such as "3 min" has its time in the tooltip.
  for (const age of page.querySelectorAll('time')) {
    if (age.title.endsWith(UTC)) age.title = `${localText(age.title)} local time\n${age.title}`;
  }
  localize(page);
  const zone = new Intl.DateTimeFormat(undefined, { timeZoneName: 'short' }).formatToParts().find(part => part.type === 'timeZoneName');
  page.querySelector('.clock time + span')?.replaceChildren(zone?.value || '');
  return page;
}

/**
 * A time that the user has typed, as the manager reads it. A time of day is the last one that has passed. Other texts
 * stay, such as `1h` or a time with its zone.
 * @param {string} text
 */
export function typedInUtc(text) {
  const [, date, clock] = /^(?:(\d{4}-\d\d-\d\d)[ T]?)?(\d\d:\d\d(?::\d\d)?)?$/.exec(text.trim()) || [];
  const at = new Date(`${date || local(Date.now()).day}T${clock || '00:00'}`);
  if (!(date || clock) || Number.isNaN(at.getTime())) return text;
  if (!date && at.getTime() > Date.now()) at.setDate(at.getDate() - 1);
  return utcText(at.getTime());
}

// Dialogs, plans and notices. The observer runs before the browser draws them.
new MutationObserver(changes => {
  for (const change of changes) change.addedNodes.forEach(localize);
}).observe(document.body, { childList: true, subtree: true });
