// Reads log lines from a manager, as one answer or as they come.
// @ts-check
import { sessionHeader } from './session.js';
import { BLOCKED, connect } from './socket.js';

/**
 * A line, or something about the lines. A piece of text has its classes, and whether the search has found it.
 * @typedef {{ place?: string, time?: string, who?: string, text?: [string, string, number][], error?: boolean, near?: boolean,
 *   apart?: boolean, end?: string, warning?: string, interrupted?: string, left?: number, older?: boolean }} Line
 */

/**
 * @param {Response} answer
 * @param {(lines: Line[]) => void} take
 */
export async function lines(answer, take) {
  if (!answer.ok || !answer.body) return take([{ warning: (await answer.json()).message }]);
  const text = answer.body.pipeThrough(new TextDecoderStream()).getReader();
  const parse = parser(take);
  for (let part = await text.read(); !part.done; part = await text.read()) parse(part.value);
}

/**
 * @param {(lines: Line[]) => void} take
 * @returns {(text: string) => void} takes the text in pieces, which may end within a line
 */
function parser(take) {
  let rest = '';
  return text => {
    const parts = (rest + text).split('\n');
    rest = parts.pop() || '';
    take(parts.filter(part => part).map(part => JSON.parse(part)));
  };
}

/**
 * Follows new lines over a WebSocket. If none can be opened, reads the lines that are there, and says why no more come.
 * @param {string} address
 * @param {AbortSignal} signal
 * @param {(lines: Line[]) => void} take
 */
export async function live(address, signal, take) {
  const socket = await connect(address).catch(error => String(error.message));
  if (typeof socket === 'string') {
    const answer = await fetch(address.replace('follow=1&', ''), { signal, headers: sessionHeader() });
    if (answer.ok && socket === BLOCKED) take([{ warning: `those of the last seconds. ${BLOCKED}` }]);
    return lines(answer, take);
  }
  const decoder = new TextDecoder();
  const parse = parser(take);
  signal.addEventListener('abort', () => socket.close());
  if (signal.aborted) socket.close();
  await new Promise((resolve, reject) => {
    socket.onclose = resolve;
    socket.onmessage = ({ data }) => {
      try {
        parse(decoder.decode(data, { stream: true }));
      } catch (error) {
        reject(error);
        socket.close();
      }
    };
  });
}
