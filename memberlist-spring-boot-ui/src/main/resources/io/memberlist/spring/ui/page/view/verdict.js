import { html, nothing } from '../lib/lit-html/lit-html.js';
import { icon, safe } from '../icons.js';
import { now } from '../stream.js';
import { seconds, verdict as judge } from '../words.js';

/** Returns the headline, marked as outdated if the connection is lost. */
export function current(state) {
  const judged = judge(state, now(state));
  if (state.connection !== 'lost') {
    return judged;
  }
  const silent = performance.now() - state.lastHeard;
  return { ...judged, tone: 'info', text: `Last known, ${seconds(silent)} old: ${judged.text}` };
}

/** Turns the member names in a text into links to their details. */
export function linked(text, state, ui) {
  const names = [...state.everyone.keys()].filter((n) => text.includes(n)).sort((a, b) => b.length - a.length);
  const parts = [];
  let rest = text;
  while (rest) {
    const found = names.map((n) => [rest.indexOf(n), n]).filter(([i, n]) => i >= 0 && !/[\p{L}\d]/u.test(`${rest[i - 1] ?? ''}${rest[i + n.length] ?? ''}`));
    if (!found.length) break;
    const [at, name] = found.reduce((a, b) => (b[0] < a[0] ? b : a));
    parts.push(safe(rest.slice(0, at)), html`<a href="#m=${encodeURIComponent(name)}" @click=${(e) => { e.preventDefault(); ui.show(name); }}>${safe(name)}</a>`);
    rest = rest.slice(at + name.length);
  }
  return [...parts, safe(rest)];
}

export function verdict(state, ui) {
  if (!state.ready) {
    return html`<h2 id="verdict-text">Connecting…</h2>`;
  }
  const v = current(state);
  return html`${icon(v.tone)}<div><h2 id="verdict-text">${linked(v.text, state, ui)}</h2>
    <p class="soft">${linked(v.reason, state, ui)}${v.more ? html` <a href="#${v.more}">Details</a>` : nothing}</p></div>`;
}
