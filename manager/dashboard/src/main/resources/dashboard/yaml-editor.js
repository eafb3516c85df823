// CodeMirror for one stack file. It is in a shadow root: there its styles are adopted style sheets, which need no
// exception in the Content-Security-Policy.
// @ts-check
import { completeKey, indentAfter } from './completion.js';
import * as cm from './vendor/codemirror.mjs';

/** @typedef {{ line: number, text: string, mark: string }} Note an error or a warning; lines count from 1 */

/** @param {string} name */
async function asset(name) {
  const answer = await fetch(new URL(name, import.meta.url));
  if (!answer.ok) throw new Error(`${name}: status ${answer.status}`);
  return answer.text();
}

const [outline, styles] = await Promise.all([asset('stack-outline.json').then(JSON.parse), asset('editor.css')]);
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

const COLOURS = cm.HighlightStyle.define([
  { tag: cm.tags.propertyName, class: 'key' },
  { tag: cm.tags.string, class: 'string' },
  { tag: [cm.tags.number, cm.tags.bool, cm.tags.null], class: 'constant' },
  { tag: [cm.tags.labelName, cm.tags.typeName], class: 'anchor' },
  { tag: cm.tags.comment, class: 'comment' },
]);

/** The text of a note, at the end of its line. Screen readers get it from the preview. */
class NoteText extends cm.WidgetType {
  /** @param {Note} note */
  constructor(note) {
    super();
    this.note = note;
  }

  toDOM() {
    return Object.assign(document.createElement('em'), { textContent: this.note.text, ariaHidden: 'true' });
  }
}

const newNotes = /** @type {typeof cm.StateEffect.define<Note[]>} */ (cm.StateEffect.define)();

/** Until the next preview, notes move with their lines. */
const NOTES = cm.StateField.define({
  create: () => cm.Decoration.none,
  update(shown, { effects, changes, newDoc }) {
    const notes = effects.find(effect => effect.is(newNotes))?.value;
    if (!notes) return shown.map(changes);
    return cm.Decoration.set(notes.flatMap(note => {
      const line = newDoc.line(Math.min(note.line, newDoc.lines));
      return [
        cm.Decoration.line({ class: note.mark }).range(line.from),
        cm.Decoration.widget({ widget: new NoteText(note), side: 1 }).range(line.to),
      ];
    }), true);
  },
  provide: field => cm.EditorView.decorations.from(field),
});

/**
 * Types over a selection. Chromium would do it with inline styles, and report each as a violation of the policy.
 * @param {InputEvent} event
 * @param {cm.EditorView} view
 */
function replaceSelection(event, view) {
  // Only Chromium's shadow roots have a selection. CodeMirror's own may be one event behind.
  const selection = /** @type {Document} */ (view.root).getSelection?.();
  const range = selection?.rangeCount ? selection.getRangeAt(0) : undefined;
  if (event.inputType !== 'insertText' || !event.cancelable || !event.data || !range || range.collapsed) return false;
  const from = view.posAtDOM(range.startContainer, range.startOffset);
  const to = view.posAtDOM(range.endContainer, range.endOffset);
  const insert = view.state.toText(event.data);
  view.dispatch({ changes: { from, to, insert }, selection: { anchor: from + insert.length }, userEvent: 'input.type', scrollIntoView: true });
  return true;
}

const EXTENSIONS = [
  cm.lineNumbers(),
  cm.highlightSpecialChars(),
  cm.history(),
  cm.placeholder('services:'),
  cm.yamlLanguage,
  cm.syntaxHighlighting(COLOURS),
  cm.indentService.of((context, pos) => indentAfter(context.lineAt(pos, -1).text)),
  cm.autocompletion({ override: [context => completeKey(outline, context)], icons: false, filterStrict: true }),
  // Without a list of completions, Tab leaves the editor.
  cm.keymap.of([{ key: 'Tab', run: cm.acceptCompletion }, ...cm.defaultKeymap, ...cm.historyKeymap]),
  // The bar at the bottom of the page must not cover the cursor.
  cm.EditorView.cursorScrollMargin.of({ x: 16, y: 96 }),
  cm.EditorView.domEventHandlers({ beforeinput: replaceSelection }),
  NOTES,
];

export class YamlEditor {
  #view;

  /**
   * @param {Element} host is filled with the editor
   * @param {HTMLInputElement} field has the text. After each edit it gets the new text, and the host an input event
   * @param {string} label
   */
  constructor(host, field, label) {
    const root = host.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    // The browser's own event comes before CodeMirror has the text, and not for every edit.
    root.addEventListener('input', event => event.stopPropagation());
    // The page cannot see that these keys go to a field, and would take them as shortcuts.
    root.addEventListener('keydown', event => {
      const { ctrlKey, metaKey } = /** @type {KeyboardEvent} */ (event);
      if (event.defaultPrevented || !(ctrlKey || metaKey)) event.stopPropagation();
    });
    const edits = cm.EditorView.updateListener.of(({ docChanged, state }) => {
      if (!docChanged) return;
      field.value = state.doc.toString();
      host.dispatchEvent(new Event('input', { bubbles: true }));
    });
    const attributes = cm.EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' });
    this.#view = new cm.EditorView({ root, parent: root, doc: field.value, extensions: [EXTENSIONS, edits, attributes] });
  }

  /** @param {Note[]} notes replace the earlier ones */
  showNotes(notes) {
    this.#view.dispatch({ effects: newNotes.of(notes) });
  }

  /** @param {number} [line] to show, and to put the cursor in */
  focus(line) {
    this.#view.focus();
    if (!line) return;
    const { doc } = this.#view.state;
    const anchor = doc.line(Math.min(line, doc.lines)).from;
    this.#view.dispatch({ selection: { anchor }, effects: cm.EditorView.scrollIntoView(anchor, { y: 'center' }) });
  }

  destroy() {
    this.#view.destroy();
  }
}
