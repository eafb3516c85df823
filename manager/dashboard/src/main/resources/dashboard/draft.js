// What the user has entered in the stack editor, and not yet deployed. The text is in the tab's sessionStorage. Values
// of variables and uploaded files are only in memory, so a reload drops them.
// @ts-check

const PREFIX = 'muster-draft:';

/**
 * @typedef {{ name: string, text: string }} StackFile
 * @typedef {{ version: string, name: string, prune: boolean, files: StackFile[], hadInputs: boolean }} Draft
 *   `version` is that of the deploy from which the draft began
 * @typedef {{ fields: Map<string, string>, uploads: Map<string, { file: File, base64: string }> }} Inputs
 */

/** @type {Map<string, Inputs>} */
const inputs = new Map();
/** The drafts that the browser has refused to store. @type {Map<string, Draft>} */
const unstored = new Map();

/**
 * @param {string} stack empty for a new one
 * @returns {Inputs}
 */
export function inputsOf(stack) {
  const found = inputs.get(stack) || { fields: new Map(), uploads: new Map() };
  inputs.set(stack, found);
  return found;
}

/**
 * @param {string} stack
 * @returns {Draft | null}
 */
export function draftOf(stack) {
  return unstored.get(stack) || JSON.parse(sessionStorage.getItem(PREFIX + stack) || 'null');
}

/** @param {string} stack */
export const survivesReload = stack => !unstored.has(stack);

/**
 * @param {string} stack
 * @param {Draft} draft
 */
export function saveDraft(stack, draft) {
  try {
    sessionStorage.setItem(PREFIX + stack, JSON.stringify(draft));
    unstored.delete(stack);
  } catch {
    sessionStorage.removeItem(PREFIX + stack);
    unstored.set(stack, draft);
  }
}

/** @param {string} stack */
export function discardDraft(stack) {
  sessionStorage.removeItem(PREFIX + stack);
  unstored.delete(stack);
  inputs.delete(stack);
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
