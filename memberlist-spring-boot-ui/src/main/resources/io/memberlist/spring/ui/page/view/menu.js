import { html, nothing } from '../lib/lit-html/lit-html.js';

/** Renders the action menu of a member in the picture. */
export function menu(ui) {
  if (!ui.menu) return nothing;
  return html`<div id="menu" role="menu" aria-label=${ui.menu} @keydown=${keys(ui)}>
    ${ui.actions(ui.menu).map((a) => html`<button type="button" role="menuitem" tabindex="-1" data-command=${a.id}
      aria-disabled=${a.why ? 'true' : 'false'} @click=${() => ui.act(a)}>${a.label}${a.why ? html`<span class="why">${a.why}</span>` : nothing}</button>`)}</div>`;
}

function keys(ui) {
  return (event) => {
    const items = [...event.currentTarget.children];
    const i = items.indexOf(document.activeElement);
    const to = { ArrowDown: i + 1, ArrowUp: i - 1, Home: 0, End: items.length - 1 }[event.key];
    if (to !== undefined) {
      event.preventDefault();
      items[(to + items.length) % items.length].focus();
    } else if (event.key === 'Escape' || event.key === 'Tab') {
      event.preventDefault();
      ui.closeMenu(true);
    }
  };
}

/** Positions the menu beside the member, within the picture. */
export function placeMenu(plan, name, stage) {
  const element = document.getElementById('menu');
  const at = plan.at.get(name);
  if (!element || !at) return;
  const svg = stage.querySelector('svg');
  const box = stage.getBoundingClientRect();
  const m = svg.getScreenCTM();
  const x = m.a * at.x + m.e - box.left;
  const y = m.d * at.y + m.f - box.top;
  const r = (plan.radius + 10) * m.a;
  const right = x + r + element.offsetWidth <= box.width;
  element.style.left = `${Math.max(0, right ? x + r : x - r - element.offsetWidth)}px`;
  element.style.top = `${Math.max(4, Math.min(y - 20, box.height - element.offsetHeight - 4))}px`;
}
