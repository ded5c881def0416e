/** Renders cards, and tables with a "show more" button. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { safe } from '../icons.js';

const ROWS = 12;

export function card(id, title, note, body, wide = true) {
  return html`<section id=${id} class="card ${wide ? '' : 'half'}" aria-labelledby="${id}-head">
    <div class="head"><h2 id="${id}-head">${title}</h2><span class="soft">${safe(note)}</span></div>${body}</section>`;
}

/**
 * Renders a table. Narrow screens show rows as blocks and hide empty cells; the ARIA roles keep it a table for screen
 * readers.
 */
export function table(id, heads, rows, ui) {
  const shown = ui.expanded.has(id) ? rows : rows.slice(0, ROWS);
  return html`<table role="table" class="stacked" aria-labelledby="${id}-head">
    <thead role="rowgroup"><tr role="row">${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
    <tbody role="rowgroup">${shown.map((cells) => html`<tr role="row">${heads.map((head, i) => html`
      <td role="cell" class=${cells[i] === undefined ? 'empty' : nothing} data-label=${i ? head : nothing}><div>${cells[i] ?? '–'}</div></td>`)}</tr>`)}</tbody></table>
    ${more(id, rows.length - shown.length, ui)}`;
}

export function more(id, hidden, ui) {
  return hidden > 0 ? html`<button type="button" class="more" @click=${() => ui.expand(id)}>show ${hidden} more</button>` : nothing;
}
