import { html } from '../lib/lit-html/lit-html.js';

const KEYS = [
  ['← → ↑ ↓', 'in the picture: the member before or after; Home and End: the first and the last'],
  ['Enter', 'on a member: what you can do with it; Escape goes back'],
  ['/', 'filter of the members', true],
  ['m', 'messages in motion, on or off', true],
  ['?', 'this help', true],
];

/** What the keys do, and a switch for those that are single characters (WCAG 2.1.4). */
export function help(ui, about = '') {
  return html`<div class="head"><h2 id="help-head">Keys</h2><span class="soft"></span>
      <button type="button" @click=${ui.closeHelp}>Close</button></div>
    <dl>${KEYS.map(([key, words, single]) => html`<dt class=${single && !ui.singleKeys ? 'off' : ''}><kbd>${key}</kbd></dt><dd>${words}</dd>`)}</dl>
    <label><input type="checkbox" id="single-keys" .checked=${ui.singleKeys} @change=${(e) => ui.setSingleKeys(e.target.checked)}>
      Keys that are a single character work</label>
    <h2>What is shown</h2>
    <p class="soft">The members of a cluster watch each other: each pings another one every second. If one does not answer,
      others try as well. If it does not answer them either, it is suspected, and some seconds later it counts as missing.</p>
    <p class="soft">You see what one member knows. A message takes less than a millisecond; in the picture it takes nearly a
      second, so that you can see it. Of many messages a part is shown.</p>
    <p class="soft"><a href=${about} rel="noreferrer">Memberlist for Java</a> is an independent implementation of HashiCorp’s memberlist protocol.</p>`;
}
