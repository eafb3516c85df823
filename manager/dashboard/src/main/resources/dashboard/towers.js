// Pointing at a task highlights its service on all nodes.
// @ts-check

/** @type {string | undefined} */
let pointed;

function light() {
  const all = document.getElementById('towers');
  const said = document.getElementById('lit');
  if (!all || !said || !all.dataset.names) return;
  const names = all.dataset.names.split(' ');
  const asked = names.indexOf(new URLSearchParams(location.search).get('service') || '');
  const lit = pointed ?? (asked < 0 ? undefined : String(asked));
  let tasks = 0;
  for (const dot of all.querySelectorAll('i[data-s]')) {
    const same = dot instanceof HTMLElement && dot.dataset.s === lit;
    dot.classList.toggle('same', same);
    if (same) tasks++;
  }
  for (const towers of all.querySelectorAll('.towers')) towers.classList.toggle('pick', lit !== undefined);
  said.textContent = lit === undefined ? '' : `${names[Number(lit)]}: ${tasks} ${tasks === 1 ? 'task' : 'tasks'}`;
}

document.addEventListener('mouseover', event => {
  const dot = event.target;
  const now = dot instanceof HTMLElement && dot.closest('#towers') ? dot.dataset.s : undefined;
  if (now === pointed) return;
  pointed = now;
  light();
});
document.addEventListener('shown', light);
