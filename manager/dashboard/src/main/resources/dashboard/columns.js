// Pointing at a task highlights its service on all nodes.
// @ts-check

/** @type {string | undefined} */
let hovered;

function highlight() {
  const all = document.getElementById('node-columns');
  const label = document.getElementById('highlighted');
  if (!all || !label || !all.dataset.names) return;
  const names = all.dataset.names.split(' ');
  const asked = names.indexOf(new URLSearchParams(location.search).get('service') || '');
  const index = hovered ?? (asked < 0 ? undefined : String(asked));
  let tasks = 0;
  for (const dot of all.querySelectorAll('i[data-s]')) {
    const same = dot instanceof HTMLElement && dot.dataset.s === index;
    dot.classList.toggle('highlighted', same);
    if (same) tasks++;
  }
  for (const columns of all.querySelectorAll('.node-columns')) columns.classList.toggle('dimmed', index !== undefined);
  label.textContent = index === undefined ? '' : `${names[Number(index)]}: ${tasks} ${tasks === 1 ? 'task' : 'tasks'}`;
}

document.addEventListener('mouseover', event => {
  const dot = event.target;
  const now = dot instanceof HTMLElement && dot.closest('#node-columns') ? dot.dataset.s : undefined;
  if (now === hovered) return;
  hovered = now;
  highlight();
});
document.addEventListener('shown', highlight);
