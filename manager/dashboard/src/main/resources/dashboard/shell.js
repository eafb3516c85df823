// The window of a shell in a container. Shell.java describes the messages.
// @ts-check
import { connect } from './socket.js';
import { FitAddon } from './vendor/addon-fit.mjs';
import { Terminal } from './vendor/xterm.mjs';

const MAX_UNCONFIRMED = 32;
const MAX_MESSAGE_BYTES = 16384;
const NOT_FOUND = 127;

/** @param {string} id */
const element = id => /** @type {HTMLElement} */ (document.getElementById(id));
const field = /** @type {HTMLInputElement} */ (element('command'));
const terminal = new Terminal({ cursorBlink: true, screenReaderMode: true, scrollback: 5000, fontSize: 13, minimumContrastRatio: 4.5 });
const fit = new FitAddon();

/** @type {WebSocket | undefined} */
let socket;
/** Input and sizes that wait until the manager has confirmed earlier ones. @type {(string | Uint8Array<ArrayBuffer>)[]} */
let waiting = [];
let unconfirmed = 0;
/** The task's slot, such as web.2, once the manager has named it. */
let ownSlot = '';

function applyTheme() {
  const choice = localStorage.getItem('theme');
  document.documentElement.style.colorScheme = choice === 'theme-light' || choice === 'theme-dark' ? choice.slice('theme-'.length) : '';
  const { color, backgroundColor, fontFamily } = getComputedStyle(element('screen'));
  terminal.options.fontFamily = fontFamily;
  terminal.options.theme = { foreground: color, background: backgroundColor, cursor: color, cursorAccent: backgroundColor, selectionBackground: '#6796ff66' };
}

function flush() {
  for (; socket && waiting.length && unconfirmed < MAX_UNCONFIRMED; unconfirmed++) socket.send(waiting.shift() || '');
}

/** @param {Uint8Array} bytes */
function type(bytes) {
  for (let at = 0; at < bytes.length; at += MAX_MESSAGE_BYTES) waiting.push(bytes.slice(at, at + MAX_MESSAGE_BYTES));
  flush();
}

/** @param {string} mark @param {string} text */
function say(mark, text) {
  element('mark').className = `mark ${mark}`;
  element('state').textContent = text;
  element('again').hidden = mark === 'ok' || mark === 'run';
}

/** @param {string} id @param {string} text @param {string} address */
function link(id, text, address) {
  element(id).textContent = text;
  element(id).setAttribute('href', address);
}

/** @param {{ task: string, service: string, slot: string, node: string }} about */
function name({ task, service, slot, node }) {
  ownSlot = slot;
  history.replaceState(null, '', `/shell/${task}`);
  link('service', slot, `/services/${encodeURIComponent(service)}`);
  link('node', node, `/nodes/${encodeURIComponent(node)}`);
  link('task', task.slice(0, 12), `/tasks/${task}`);
  element('about').hidden = false;
  document.title = `${slot} on ${node} · ${task.slice(0, 12)} · Shell`;
}

/**
 * Runs a command until it ends.
 * @param {string[]} command empty for the image's shell
 * @param {string} target a task or a slot
 * @returns {Promise<{ code?: number, error?: string, refused?: string }>} how it ended; empty if the connection was lost
 */
async function run(command, target = location.pathname.slice('/shell/'.length)) {
  const own = await connect(`/terminal/${target}`);
  own.send(JSON.stringify({ rows: terminal.rows, columns: terminal.cols, command }));
  socket = own;
  waiting = [];
  unconfirmed = 0;
  return new Promise(resolve => {
    let end = {};
    own.onmessage = ({ data }) => {
      if (typeof data !== 'string') {
        terminal.write(new Uint8Array(data), () => own.readyState === WebSocket.OPEN && own.send('{"used":true}'));
        return;
      }
      const message = JSON.parse(data);
      if (message.task) name(message);
      else if (message.started) say('ok', 'Connected');
      else if (message.used) unconfirmed--;
      else end = message;
      flush();
    };
    own.onclose = () => {
      socket = undefined;
      resolve(end);
    };
  });
}

async function open() {
  say('run', 'Connecting …');
  terminal.focus();
  const command = [...field.value.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(word => word[1] ?? word[2] ?? word[3]);
  /** @param {{ code?: number, error?: string }} end */
  const isMissing = end => end.code === NOT_FOUND && Boolean(end.error);
  let end = await run(command);
  if (end.refused && ownSlot) {
    terminal.write(`The shell was refused: ${end.refused}. Trying the current task of ${ownSlot}.\r\n`);
    end = await run(command, encodeURIComponent(ownSlot));
  }
  if (isMissing(end) && !command.length) end = await run(['bash']);
  if (isMissing(end) && !command.length) {
    say('warn', 'This image has neither bash nor sh. Enter a command that it has.');
    element('other').hidden = false;
    field.focus();
  } else if (end.refused) say('bad', `Not started: ${end.refused}.`);
  else if (end.error?.startsWith('ended: no input')) say('off', 'Closed after 30 minutes without input.');
  else if (end.error) say('bad', `Failed: ${end.error}.`);
  else if (end.code === undefined) say('bad', 'The connection has ended: a daemon has stopped, the leader has changed, or your session or role has ended.');
  else say('off', `Ended with exit code ${end.code}.`);
}

const start = () => open().catch(error => say('bad', `${error.message}.`));

applyTheme();
terminal.loadAddon(fit);
terminal.open(element('terminal'));
fit.fit();
new ResizeObserver(() => fit.fit()).observe(element('terminal'));
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', applyTheme);
addEventListener('storage', applyTheme);
terminal.onData((/** @type {string} */ text) => type(new TextEncoder().encode(text)));
terminal.onBinary((/** @type {string} */ text) => type(Uint8Array.from(text, one => one.charCodeAt(0))));
terminal.onResize(() => {
  waiting.push(JSON.stringify({ rows: terminal.rows, columns: terminal.cols }));
  flush();
});
element('again').addEventListener('submit', event => {
  event.preventDefault();
  // The last program may have left the terminal in a mode of its own. A soft reset keeps the text.
  terminal.write('\x1b[!p\r\n');
  start();
});
start();
