import { html } from '../lib/lit-html/lit-html.js';

const KEYS = [
  ['← → ↑ ↓', 'in the picture: previous or next member; Home and End: first and last'],
  ['Enter', 'on a member: open its menu or details; Escape closes them'],
  ['/', 'filter the members', true],
  ['m', 'turn the animation on or off', true],
  ['?', 'this help', true],
];

/** Renders the help dialog, with a switch to disable single-key shortcuts (WCAG 2.1.4). */
export function help(ui) {
  return html`<div class="head"><h2 id="help-head">Keyboard shortcuts</h2><span class="soft"></span>
      <button type="button" @click=${ui.closeHelp}>Close</button></div>
    <dl>${KEYS.map(([key, words, single]) => html`<dt class=${single && !ui.singleKeys ? 'off' : ''}><kbd>${key}</kbd></dt><dd>${words}</dd>`)}</dl>
    <label><input type="checkbox" id="single-keys" .checked=${ui.singleKeys} @change=${(e) => ui.setSingleKeys(e.target.checked)}>
      Enable single-key shortcuts</label>
    <h2>What is shown</h2>
    <p class="soft">The members of a cluster watch each other: each pings another one every second. If one does not answer,
      others try as well. If it does not answer them either, it is suspected, and some seconds later it counts as missing.</p>
    <p class="soft">You see what one member knows. A message takes less than a millisecond; in the picture it takes nearly a
      second, so that you can see it. In a busy cluster, only a sample is shown.</p>
    <p class="soft">Memberlist for Java is an independent implementation of HashiCorp’s memberlist protocol.</p>`;
}
