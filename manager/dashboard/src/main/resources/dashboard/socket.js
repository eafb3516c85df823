// WebSockets to the manager. They do not count against the six connections that a browser makes to one address.
// @ts-check

export const BLOCKED = 'No WebSocket could be opened. A proxy in front of the dashboard must forward WebSockets';

/**
 * Opens a WebSocket with a ticket of one use, because its request cannot carry the session's key.
 * @param {string} address
 * @returns {Promise<WebSocket>} fails with the reason: the manager's refusal, or BLOCKED
 */
export async function connect(address) {
  const headers = { 'Muster-Key': localStorage.getItem('muster-key') || 'none' };
  const answer = await fetch(address, { method: 'POST', headers }).catch(() => undefined);
  if (answer?.status === 401) throw new Error('You are not signed in. Sign in on another page of the dashboard');
  if (!answer?.ok) throw new Error((await answer?.json().catch(() => undefined))?.message || 'This manager does not respond');
  const socket = new WebSocket(location.origin.replace('http', 'ws') + address, ['muster', await answer.text()]);
  socket.binaryType = 'arraybuffer';
  return new Promise((resolve, reject) => {
    socket.onopen = () => resolve(socket);
    socket.onerror = () => reject(new Error(BLOCKED));
  });
}
