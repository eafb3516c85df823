// What the user has entered in the stack editor or a form, and not yet saved. The text is in the tab's sessionStorage.
// Values of variables and uploaded files are only in memory, so a reload drops them. A draft's key is the name of its
// stack (empty for a new one), or for a form an address.
// @ts-check

const PREFIX = 'muster-draft:';

/**
 * @typedef {{ name: string, text: string }} StackFile
 * @typedef {{ version: string, hadInputs: boolean } & Record<string, any>} Draft
 *   `version` is that of the deploy or the settings from which the draft began. The rest belongs to its page
 * @typedef {{ fields: Map<string, string>, uploads: Map<string, { file: File, base64: string }> }} Inputs
 */

/** @type {Map<string, Inputs>} */
const inputs = new Map();
/** The drafts that the browser has refused to store. @type {Map<string, Draft>} */
const unstored = new Map();

/**
 * @param {string} key
 * @returns {Inputs}
 */
export function inputsOf(key) {
  const found = inputs.get(key) || { fields: new Map(), uploads: new Map() };
  inputs.set(key, found);
  return found;
}

/**
 * @param {string} key
 * @returns {Draft | null}
 */
export function draftOf(key) {
  return unstored.get(key) || JSON.parse(sessionStorage.getItem(PREFIX + key) || 'null');
}

/** @param {string} key */
export const survivesReload = key => !unstored.has(key);

/**
 * @param {string} key
 * @param {Draft} draft
 */
export function saveDraft(key, draft) {
  try {
    sessionStorage.setItem(PREFIX + key, JSON.stringify(draft));
    unstored.delete(key);
  } catch {
    sessionStorage.removeItem(PREFIX + key);
    unstored.set(key, draft);
  }
}

/** @param {string} key */
export function discardDraft(key) {
  sessionStorage.removeItem(PREFIX + key);
  unstored.delete(key);
  inputs.delete(key);
}

function discardAll() {
  for (const key of Object.keys(sessionStorage)) {
    if (key.startsWith(PREFIX)) sessionStorage.removeItem(key);
  }
  unstored.clear();
  inputs.clear();
}

document.addEventListener('click', event => {
  if (/** @type {Element} */ (event.target).closest('[data-do=logout]')) discardAll();
});
// The user has signed out in another tab.
addEventListener('storage', event => {
  if (event.key === 'muster-key' && !event.newValue) discardAll();
});
