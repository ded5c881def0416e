import { html, nothing, svg } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { arc, labels, layout, MOST, seedPlaces } from '../geometry.js';
import { glyph, icon } from '../icons.js';
import { brief, clipped, distinct, fitted, natural } from '../names.js';
import { now } from '../stream.js';
import { STATES, age, lastSecond, memberLabel, problemLabel, problemTone, problemsOf, seconds } from '../words.js';
import { menu } from './menu.js';
import { replayBar } from './replay.js';
import { shardLegend, tileLayer, tiles } from './shards.js';

const KNOWS_MS = 5000;
const SEEDS = 8;
const LABEL = 16;
const BRIEF_LABEL = 22;
const LONG_LABEL = 36;
const WHOLE_LABEL = 64;
const REASON_LENGTH = 30;
const MESSAGES = [
  ['ping', 'Ping (are you there?)', svg`<circle r="4" />`],
  ['indirect', 'Ping via another member', svg`<path d="M5 0L-4 4.500L-4-4.500Z" />`],
  ['gossip', 'Gossip (news)', svg`<path d="M5.500 0L0 4.500L-5.500 0L0-4.500Z" />`],
  ['sync', 'Member list sync', svg`<rect x="-3" y="-6" width="6" height="12" />`],
  ['left', 'App data', svg`<rect x="-4" y="-4" width="8" height="8" />`],
];
const KNOWS = ['gossip', 'Knows of the last change', svg`<circle r="5" />`];

function shape(m, plan) {
  const tone = STATES[m.s]?.tone ?? 'left';
  const r = plan.radius;
  if (tone === 'dead') {
    const half = plan.dense ? r + 1.5 : r * 0.9;
    return svg`<rect class="disc" x=${-half} y=${-half} width=${2 * half} height=${2 * half} rx="3" />`;
  }
  if (plan.dense && tone === 'suspect') {
    return svg`<path class="disc" d="M0 ${-r * 1.6} L${r * 1.6} ${r * 1.3} L${-r * 1.6} ${r * 1.3} Z" />`;
  }
  return svg`<circle class="disc" r=${r} />`;
}

function suspicionArc(m, plan, t) {
  if (!m.suspicion || plan.dense) return nothing;
  const whole = Math.max(1, m.suspicion.max);
  const share = Math.max(0, m.suspicion.deadline - t) / whole;
  return svg`<circle class="track" r=${plan.radius + 8} /><path class="arc" d=${arc(plan.radius + 8, share)} />`;
}

function knows(m, state, plan, t, ui) {
  if (plan.dense) return nothing;
  const s = state.spread;
  const live = s?.known.includes(m.n) && !(s.took !== undefined && t - s.at - s.took > KNOWS_MS);
  if (!(ui.replay ? ui.replay.frame().knows.includes(m.n) : live)) return nothing;
  const d = plan.radius * Math.SQRT1_2;
  return svg`<circle class="knows" cx=${d} cy=${-d} r="6.5" />`;
}

/**
 * Returns the problems that the server reports for an alive member, such as a failed job. Returns none during a replay,
 * which shows the past.
 */
function problems(m, state, ui) {
  return m.s === 'ALIVE' && !ui.replay ? problemsOf(state, m.n) : [];
}

/** Returns the second line of a member's label, such as "left" or "paused", if any. */
function truth(m, state, ui, t) {
  if (m.s === 'DEAD') return ui.replay ? 'missing' : `missing ${age(t - m.c)}`;
  if (m.s === 'LEFT') return 'left';
  const real = ui.replay ? undefined : ui.truth(m.n);
  if (real === 'killed') return m.s === 'ALIVE' ? 'stopped; nobody knows yet' : 'stopped; now suspected';
  const own = problems(m, state, ui);
  if (own.length) return problemLabel(own);
  return { paused: 'paused', slow: 'slow' }[real] ?? (ui.replay ? undefined : ui.remark(m.n));
}

/**
 * Returns the labels by member name. Selected or hovered members get space first, then those with problems. Tries ever
 * shorter forms of the names until all labels fit and differ. A label that still does not fit is omitted.
 */
function names(plan, state, ui, t, shards) {
  const marked = (m) => m.n === ui.hover || m.n === ui.selected || m.n === ui.menu;
  const rank = (m) => (marked(m) ? 0 : m.s !== 'ALIVE' || ui.truth(m.n) || problems(m, state, ui).length ? 1 : m.self ? 2 : 3);
  const wanted = plan.drawn.filter((m) => !plan.dense || rank(m) < 3).sort((a, b) => rank(a) - rank(b) || natural(a.n, b.n));
  const short = distinct(plan.drawn.map((m) => m.n));
  let found;
  for (const form of [(n) => fitted(n, LONG_LABEL), (n) => fitted(brief(n), BRIEF_LABEL), (n) => fitted(short(n), LABEL)]) {
    const texts = wanted.map((m) => ({
      n: m.n, lines: [marked(m) && plan.dense ? fitted(m.n, WHOLE_LABEL) : form(m.n), plan.dense ? null : truth(m, state, ui, t)].filter(Boolean),
    }));
    const places = labels(plan, texts, shards);
    found = new Map(texts.filter((text) => places.has(text.n)).map((text) => [text.n, { ...places.get(text.n), lines: text.lines }]));
    if (new Set([...found.values()].map((place) => place.lines[0])).size === wanted.length) break;
  }
  return found;
}

function label(place) {
  if (!place) return nothing;
  return svg`<text x=${place.x} y=${place.y} text-anchor=${place.anchor}>${place.lines.map((line, i) => svg`<tspan class=${i ? 'small' : ''} x=${place.x} dy=${i ? 14 : 0}>${line}</tspan>`)}</text>`;
}

function node(m, state, plan, ui, t, place) {
  const at = plan.at.get(m.n);
  const own = problems(m, state, ui);
  const kind = own.length ? 'problem' : STATES[m.s]?.tone ?? 'left';
  const tone = own.length ? problemTone(own) : kind;
  const dark = !ui.replay && ui.truth(m.n) === 'killed' && m.s !== 'DEAD' ? ' stopped' : '';
  const faded = ui.replay && !ui.replay.frame().bright.includes(m.n) ? ' faded' : '';
  const classes = `node ${kind} tone-${tone}${plan.dense ? ' dense' : ''}${ui.selected === m.n || ui.menu === m.n ? ' selected' : ''}${dark}${faded}`;
  return svg`<g class=${classes} transform="translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})" role="button"
      tabindex=${ui.focusName(plan) === m.n ? 0 : -1} data-name=${m.n} aria-label=${memberLabel(m, t, own)}
      aria-expanded=${ui.menu === m.n || ui.selected === m.n}
      @click=${() => ui.choose(m.n)} @keydown=${(e) => ui.pictureKey(e, plan)} @focus=${() => ui.focused(m.n)} @blur=${() => ui.hovered(null)}
      @pointerenter=${() => ui.hovered(m.n)} @pointerleave=${() => ui.hovered(null)}>
    <circle class="ring" r=${plan.radius + (plan.dense ? 5 : 10)} />
    ${ui.replay ? nothing : suspicionArc(m, plan, t)}${shape(m, plan)}
    ${plan.dense ? nothing : svg`<path class="glyph" transform="scale(${plan.radius / 24})" d=${glyph(kind)} />`}
    ${m.self ? svg`<circle class="own" r=${plan.radius + 4.5} />` : nothing}
    ${knows(m, state, plan, t, ui)}${label(place)}</g>`;
}

function mesh(plan) {
  if (!plan.mesh) return nothing;
  const points = [...plan.at.values()];
  const lines = points.flatMap((a, i) => points.slice(i + 1).map((b) => `M${a.x.toFixed(0)} ${a.y.toFixed(0)}L${b.x.toFixed(0)} ${b.y.toFixed(0)}`));
  return svg`<path class="mesh" d=${lines.join('')} />`;
}

function wall(plan) {
  if (!plan.wall) return nothing;
  const [a, b] = plan.wall;
  return svg`<path class="cutline" d="M${a.x.toFixed(0)} ${a.y.toFixed(0)}L${b.x.toFixed(0)} ${b.y.toFixed(0)}" />`;
}

/** Renders the seeds and their join errors while this node is alone and has not joined. */
function seeds(state, plan, t) {
  const join = state.join;
  if (plan.drawn.length !== 1 || !join || join.joined || !join.seeds?.length) return nothing;
  const next = join.nextAttempt ? `next attempt in ${seconds(Math.max(0, join.nextAttempt - t))}` : 'trying';
  return svg`${seedPlaces(join.seeds.slice(0, SEEDS), plan).map(([name, at]) => seed(name, at, join.failures?.[name]))}
    <text class="seed-next" x=${plan.width / 2} y=${plan.height / 2 + plan.radius + 54}>${next}</text>`;
}

function seed(name, at, reason) {
  return svg`<g class="seed" role="img" transform="translate(${at.x.toFixed(1)} ${at.y.toFixed(1)})" aria-label="seed ${name}: ${reason ?? 'no answer yet'}">
    <circle r="20" /><text y="36">${fitted(name, 24)}</text>
    <text y="52" class="small">${clipped(reason ?? 'no answer yet', REASON_LENGTH)}</text></g>`;
}

/** Returns the painting order. In a large cluster, labelled members come last so that their labels stay visible. */
function inFront(plan, places) {
  return plan.dense ? [...plan.drawn].sort((a, b) => places.has(a.n) - places.has(b.n)) : plan.drawn;
}

function caption(ui, plan, all) {
  const parts = [ui.moves ? 'Real messages, slowed down.' : 'Members check on each other.'];
  parts.push(plan.wall ? 'The red line is the cut.' : 'Click any member.');
  if (all.length > MOST) parts.push(`${MOST} of ${all.length.toLocaleString('en')} shown.`);
  return parts.join(' ');
}

function key([name, words, form]) {
  return html`<span><svg viewBox="-7 -7 14 14" width="14" height="14" aria-hidden="true" class="message ${name}">${form}</svg>${words}</span>`;
}

/** Renders the legend. With the animation off, message counts replace the message symbols. */
function legend(state, ui, plan) {
  const messages = ui.moves ? MESSAGES.map(key) : html`<span id="last-second">${ui.lastSecond(lastSecond)}</span>`;
  return html`<div class="legend"><b>Members</b>${Object.values(STATES).map((s) => html`<span>${icon(s.tone)} ${s.word}</span>`)}
      ${state.hello?.mode === 'all-views' && !plan.dense ? key(KNOWS) : nothing}</div>
    ${state.hello?.limits.trafficPerSecond === 0 ? nothing : html`<div class="legend"><b>Messages</b>${messages}</div>`}`;
}

export function picture(state, ui) {
  const all = [...(ui.replay ? ui.replay.members(state.recorded) : state.everyone).values()];
  const plan = layout(all, ui.narrow || !state.hello.controls, ui.cut() ?? state.groups);
  ui.plan = plan;
  const t = now(state);
  const shards = tiles(state, ui, plan);
  const places = names(plan, state, ui, t, shards);
  return html`<div class="head"><h2 id="picture-head" class=${ui.narrow ? 'hidden' : ''}>Cluster</h2><span class=${ui.narrow ? 'hidden' : 'soft'}>${caption(ui, plan, all)}</span><div id="controls"></div></div>
    <div class="stage"><svg viewBox="0 0 ${plan.width} ${plan.height}" role="group" aria-label="Members of the cluster">
      ${mesh(plan)}${wall(plan)}${seeds(state, plan, t)}${tileLayer(shards)}
      ${repeat(inFront(plan, places), (m) => m.n, (m) => node(m, state, plan, ui, t, places.get(m.n)))}
    </svg><canvas id="traffic" aria-hidden="true"></canvas>${ui.narrow ? html`<p class="hint soft" aria-hidden="true">Tap a member</p>` : nothing}${menu(ui)}</div>
    ${ui.replay ? replayBar(ui) : [legend(state, ui, plan), shardLegend(state, ui, shards)]}`;
}
