import { html, nothing } from '../lib/lit-html/lit-html.js';
import { safe, stateIcon } from '../icons.js';
import { now } from '../stream.js';
import { STATES, age, clock, entry, problemsOf, seconds } from '../words.js';
import { shardLines } from './shards.js';

const EVENTS = 10;

function pair(term, value) {
  return value === nothing || value === undefined ? nothing : html`<dt>${term}</dt><dd>${value}</dd>`;
}

function tags(m) {
  const list = Object.entries(m.tags ?? {});
  return list.length ? list.map(([k, v]) => html`<div>${safe(k)} = ${safe(v)}</div>`) : nothing;
}

function meta(m) {
  if (!m.meta) return nothing;
  return html`${m.meta.bytes} bytes: ${m.meta.text === undefined ? html`<span class="mono">${m.meta.hex}</span>` : safe(m.meta.text)}`;
}

function suspicion(m, t) {
  if (!m.suspicion) return nothing;
  return html`${m.suspicion.accusers.join(', ')}; it has ${seconds(Math.max(0, m.suspicion.deadline - t))} left to answer`;
}

function events(state, name) {
  const own = state.log.filter((e) => e.n === name).slice(0, EVENTS);
  return own.length ? own.map((e) => html`<div><time>${clock(e.t)}</time> ${entry(e)[2]}</div>`) : nothing;
}

/** Returns whether two members run one application. One that names none is nobody's instance. */
export function areInstances(one, other) {
  const name = one?.tags?.['boot.app']?.toLowerCase();
  return name !== undefined && name === other?.tags?.['boot.app']?.toLowerCase();
}

/** Returns the URL of the live page of another instance of this application, or null. */
export function pageOf(m, state) {
  const own = [...state.members.values()].find((one) => one.self);
  const port = m.tags?.['boot.port'];
  if (m.self || m.s !== 'ALIVE' || !areInstances(m, own)) return null;
  // Tags are untrusted: a port such as "1@example.org" would change the URL's host.
  if (!/^\d{1,5}$/.test(port)) return null;
  const named = /^[\w.-]+$/.test(m.tags['boot.host'] ?? '');
  const host = named ? m.tags['boot.host'] : m.a.slice(0, m.a.lastIndexOf(':'));
  return `${m.tags['boot.secure'] === '1' ? 'https' : 'http'}://${host}:${port}${location.pathname}`;
}

function page(m, state) {
  const url = pageOf(m, state);
  return url ? html`<a href=${url}>${url}</a>` : nothing;
}

/** Renders the selected member's details. */
export function detail(state, ui) {
  const m = state.everyone.get(ui.selected);
  if (!m) return nothing;
  const t = now(state);
  const one = state.overview?.instances?.find((each) => each.name === m.n);
  const problems = problemsOf(state, m.n);
  return html`<div @keydown=${ui.detailKey}><h3 class="detail-head" tabindex="-1" id="detail-head">${stateIcon(m.s)} ${safe(m.n)}
      <button type="button" @click=${ui.close}>Close</button></h3><dl class="detail">
    ${pair('state', html`${STATES[m.s]?.word ?? m.s} since ${clock(m.c)}, ${age(t - m.c)}`)}
    ${pair('according to', m.accordingTo && safe(m.accordingTo))}
    ${pair('problems', problems.length ? problems.map((p) => html`<p>${safe(p.text)}</p>`) : nothing)}
    ${pair('application', one?.version ? safe(one.version) : nothing)}${pair('Memberlist', one?.library ? safe(one.library) : nothing)}
    ${pair('address', html`<span class="mono">${m.a}</span>`)}
    ${pair('incarnation', m.i)}
    ${pair('protocol version', m.v)}
    ${pair('ping time', m.rtt === undefined ? nothing : `${m.rtt} ms`)}
    ${pair('last answer', m.lastHeard === undefined ? nothing : `${age(t - m.lastHeard)} ago`)}
    ${pair('suspected by', suspicion(m, t))}
    ${pair('shards', shardLines(state, m.n))}${pair('tags', tags(m))}${pair('metadata', meta(m))}
    ${pair('live page', page(m, state))}${pair('events', events(state, m.n))}</dl></div>`;
}
