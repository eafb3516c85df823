// Completes the keys of a stack file. It goes by indentation, because a file is rarely valid YAML while a key is typed.
// @ts-check

/** @typedef {{ below: Record<string, Outline>, after: string, help: string }} Outline as in StackOutline.java */

/** The indentation with the dashes of list items, and the key if there is one. */
const LINE = /^( *(?:- +)*)(?:["']?([^\s"'#][^"':]*)["']?:(?:\s|$))?/;
const TYPED = /^( *(?:- +)*)(["']?)([\w.-]*)$/;

/**
 * The keys that lead to a line, with "-" for an item of a list.
 * @param {import('./vendor/codemirror.mjs').Text} text
 * @param {number} number of the line
 * @param {string} indentation of the line, with its dashes
 */
function pathTo(text, number, indentation) {
  const path = [];
  let column = indentation.length;
  for (let at = number; at > 0 && column > 0; at--) {
    const [, start, key] = LINE.exec(at === number ? indentation : text.line(at).text) || [''];
    // A list may begin in the column of its key.
    const steps = [...start.matchAll(/-/g)].map(dash => ({ name: '-', column: dash.index + 0.5 }));
    if (key) steps.push({ name: key.trim(), column: start.length });
    for (const step of steps.reverse()) {
      if (step.column >= column) continue;
      path.unshift(step.name);
      column = step.column;
    }
  }
  return path;
}

/**
 * @param {Outline | undefined} outline
 * @param {string} key
 */
function below(outline, key) {
  if (outline && Object.hasOwn(outline.below, key)) return outline.below[key];
  return key === '-' || key.startsWith('x-') ? undefined : outline?.below['*'];
}

/**
 * @param {Outline} root
 * @param {import('./vendor/codemirror.mjs').CompletionContext} context
 */
export function completeKey(root, { state, pos, explicit }) {
  const line = state.doc.lineAt(pos);
  const [typed, indentation, quote, word] = TYPED.exec(line.text.slice(0, pos - line.from)) || [];
  const rest = line.text.slice(pos - line.from);
  if (typed === undefined || !(word || explicit) || /^[\w.-]/.test(rest)) return null;
  const outline = pathTo(state.doc, line.number, indentation).reduce(below, root);
  const options = Object.entries(outline?.below || {})
    .filter(([key]) => key !== '*' && key !== '-')
    .map(([key, { after, help }]) => {
      const ending = after === '=' ? after : quote + after.replace('\n', `\n${' '.repeat(indentation.length + 2)}`);
      return { label: key, apply: rest.trim() ? key : key + ending, info: help || undefined };
    });
  return { from: pos - word.length, options, validFor: /^[\w.-]*$/ };
}

/**
 * The indentation of a new line after a key without a value; undefined after other lines.
 * @param {string} before the text before the line break
 */
export function indentAfter(before) {
  const [all, start, key] = LINE.exec(before.trimEnd()) || [''];
  return key && all === before.trimEnd() ? start.length + 2 : undefined;
}
