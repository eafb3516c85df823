// The frame around the pages: the theme, the menu of actions, and links to a part of a page.
// @ts-check

function applyTheme() {
  const theme = localStorage.getItem('theme') || 'theme-system';
  document.documentElement.dataset.theme = theme;
  const choice = document.getElementById(theme);
  if (choice instanceof HTMLInputElement) choice.checked = true;
}

/** @param {Element | null} except */
function closeMenus(except) {
  for (const menu of document.querySelectorAll('.menu[open]')) {
    if (menu === except) continue;
    // A dialog gives the focus back to where it was, and the items of a closed menu cannot take it.
    if (menu.contains(document.activeElement)) menu.querySelector('summary')?.focus();
    menu.removeAttribute('open');
  }
}

/** The address whose part after # has been shown. Polls must not scroll there again. */
let revealed = '';

/** Opens the sections around the part that the address names, and scrolls to it. A dialog is opened. */
function revealTarget() {
  const target = location.href === revealed ? null : document.getElementById(location.hash.slice(1));
  revealed = target || !location.hash ? location.href : revealed;
  if (!target) return;
  for (let section = target.closest('details'); section; section = section.parentElement?.closest('details') ?? null) {
    section.open = true;
  }
  if (target instanceof HTMLDialogElement) target.showModal();
  else target.scrollIntoView();
}

document.addEventListener('click', event => {
  const target = /** @type {Element} */ (event.target);
  closeMenus(target.closest('.menu > summary')?.parentElement ?? null);
  if (target.closest('#nav:popover-open :is(a, button)')) document.getElementById('nav')?.hidePopover();
}, true);
document.addEventListener('keydown', event => {
  if (event.key === 'Escape') closeMenus(null);
});
document.addEventListener('change', event => {
  const choice = /** @type {HTMLInputElement} */ (event.target);
  if (choice.name !== 'theme') return;
  localStorage.setItem('theme', choice.id);
  applyTheme();
});
document.addEventListener('shown', () => {
  applyTheme();
  revealTarget();
});
addEventListener('hashchange', revealTarget);
applyTheme();
