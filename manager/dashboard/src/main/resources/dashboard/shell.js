// A terminal in a container: input is sent in order, and output is shown as it arrives.
// @ts-check
import { FitAddon } from './vendor/addon-fit.mjs';
import { Terminal } from './vendor/xterm.mjs';

const task = location.pathname.slice('/shell/'.length);
const key = { 'Muster-Key': localStorage.getItem('muster-key') || 'none' };
const terminal = new Terminal({ cursorBlink: true, screenReaderMode: true, scrollback: 5000 });
const fit = new FitAddon();
terminal.loadAddon(fit);
terminal.open(/** @type {HTMLElement} */ (document.getElementById('terminal')));
fit.fit();
terminal.focus();

/** @returns {string} */
const size = () => `rows=${terminal.rows}&columns=${terminal.cols}`;

async function run() {
  const answer = await fetch(`/terminal/${task}?${size()}`, { method: 'POST', headers: key });
  if (!answer.ok || !answer.body) {
    terminal.write(answer.status === 401 ? 'Sign in first, in another tab.' : (await answer.json()).message);
    return;
  }
  const shell = answer.headers.get('Muster-Shell');
  let typed = '';
  let sending = false;
  // One request at a time: input typed meanwhile is sent together in the next request.
  const send = async () => {
    if (sending || !typed) return;
    sending = true;
    const body = typed;
    typed = '';
    await fetch(`/typed/${shell}`, { method: 'POST', headers: key, body }).catch(() => {});
    sending = false;
    send();
  };
  terminal.onData((/** @type {string} */ data) => {
    typed += data;
    send();
  });
  terminal.onResize(() => fetch(`/resized/${shell}?${size()}`, { method: 'POST', headers: key }));
  addEventListener('resize', () => fit.fit());
  const output = answer.body.getReader();
  for (let part = await output.read(); !part.done; part = await output.read()) terminal.write(part.value);
}

run().catch(() => terminal.write('\r\nThe connection has ended.\r\n'));
