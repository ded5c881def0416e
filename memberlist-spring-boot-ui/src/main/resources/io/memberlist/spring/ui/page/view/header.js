import { html, nothing } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { safe } from '../icons.js';
import { natural } from '../names.js';
import { seconds } from '../words.js';

const WORDS = { live: 'live', connecting: 'connecting', lost: 'not connected' };

function seenFrom(state, ui) {
  const own = state.view ?? state.hello?.self ?? '';
  if (state.hello?.mode !== 'all-views') {
    return html`seen from ${safe(own)}`;
  }
  const names = (state.matrix?.names ?? state.hello.views).filter((name) => name === own || ui.runs(name)).sort(natural);
  return html`<label for="seen-from" class=${ui.narrow ? 'hidden' : ''}>seen from</label>
    <select id="seen-from" @change=${(e) => ui.look(e.target.value)}>
      ${repeat(names, (v) => v, (v) => html`<option .value=${v} .selected=${v === own}>${v}</option>`)}
    </select>`;
}

export function header(state, ui) {
  const hello = state.hello;
  const keys = state.keys ?? hello?.encryption?.keys ?? 0;
  const tone = state.connection === 'live' ? 'live' : state.connection === 'lost' ? 'lost' : 'behind';
  return html`<h1>${hello?.application ?? 'Cluster'}</h1>
    <span class="soft seen-from">${seenFrom(state, ui)}</span>
    ${hello?.label ? html`<span class="chip">label ${safe(hello.label)}</span>` : nothing}
    ${hello ? html`<span class="chip minor">${keys ? `encrypted, ${keys} key${keys === 1 ? '' : 's'}` : 'not encrypted'}</span>` : nothing}
    <span class="space"></span>
    <span class="chip ${tone}">${state.connection === 'live' ? '●' : '○'} ${WORDS[state.connection]}</span>
    ${hello?.limits.trafficPerSecond === 0 ? nothing : html`<button type="button" id="motion" class="minor" @click=${ui.toggleMotion}>Animation: ${ui.motion ? 'on' : 'off'}</button>`}
    <button type="button" class="minor" @click=${ui.toggleTheme}>Theme: ${ui.theme}</button>
    <span class="product minor">Memberlist for Java</span>
    <button type="button" aria-label="Help and keyboard shortcuts" @click=${ui.openHelp}>?</button>`;
}

function connection(state, ui) {
  if (state.problem) {
    return html`<div><span>${state.problem}</span></div>`;
  }
  if (state.connection !== 'lost') {
    return nothing;
  }
  const silent = performance.now() - state.lastHeard;
  const wait = Math.max(0, state.retryAt - performance.now());
  return html`<div><span>Connection to this application lost ${seconds(silent)} ago – this view is out of date.
    ${wait > 0 ? `Trying again in ${seconds(wait)}.` : 'Trying again.'}</span>
    <button type="button" @click=${ui.retry}>Try now</button></div>`;
}

export function bar(state, ui) {
  return [connection(state, ui), ui.defect ? html`<div><span>Something went wrong: ${ui.defect}. Please reload the page.</span></div>` : nothing];
}
