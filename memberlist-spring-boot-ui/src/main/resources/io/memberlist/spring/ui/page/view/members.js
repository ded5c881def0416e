/** Renders the member table, with either application columns or protocol columns. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { icon, marked, safe } from '../icons.js';
import { natural } from '../names.js';
import { now } from '../stream.js';
import { STATES, age, ago, clock, healthy, memberState, plural, problemsOf, versions } from '../words.js';
import { areInstances, detail } from './detail.js';
import { dismissal } from './dismiss.js';
import { shardLines, shardsOf } from './shards.js';

const SHARD_NUMBERS = 12;

function name({ m }, state, ui) {
  return html`<button type="button" class="row" aria-expanded=${ui.selected === m.n} @click=${() => ui.select(m.n, 'table')}>${safe(m.n)}</button>
    ${m.self ? html`<span class="soft">this node</span>` : nothing}`;
}

function tags({ m }) {
  return html`${Object.entries(m.tags ?? {}).map(([k, v]) => html`<span class="tag">${safe(k)} ${safe(v)}</span>`)}
    ${m.meta ? html`<span class="soft">${m.meta.bytes} bytes</span>` : nothing}`;
}

function events({ one }) {
  if (!one?.events) return '–';
  return html`${one.events.waiting.toLocaleString('en')}${one.events.waiting ? html` <span class="soft">for ${age(one.events.oldestMillis)}</span>` : nothing}`;
}

function text(m) {
  return [m.n, m.a, `state:${STATES[m.s]?.word ?? m.s}`, ...Object.entries(m.tags ?? {}).map(([k, v]) => `${k}=${v}`)].join(' ').toLowerCase();
}

/**
 * The table's columns. `by` returns the sort key. `network` is true for protocol columns, false for application
 * columns, and absent for shared ones.
 */
const COLUMNS = [
  { id: 'n', head: 'Name', by: ({ m }) => m.n, cell: name },
  { id: 's', head: 'State', by: (row) => row.order, cell: (row) => marked(row.tone, row.word) },
  { id: 'version', head: 'Version', network: false, label: 'version', kind: 'version', by: ({ one }) => one?.version ?? '', cell: ({ one }) => safe(one?.version ?? '–') },
  { id: 'events', head: 'Events waiting', network: false, label: 'events waiting', by: ({ one }) => one?.events?.waiting ?? -1, cell: events },
  { id: 'a', head: 'Address', network: true, kind: 'mono address', by: ({ m }) => m.a, cell: ({ m }) => m.a },
  { id: 'c', head: 'Since', label: 'since', kind: 'brief', by: ({ m }) => m.c, cell: ({ m }, state) => age(now(state) - m.c) },
  { id: 'rtt', head: 'Ping ms', network: true, label: 'ping ms', kind: 'number', by: ({ m }) => m.rtt ?? Infinity, cell: ({ m }) => m.rtt?.toFixed(2) ?? '–' },
  { id: 'h', head: 'Health', network: true, label: 'health', kind: 'number', by: ({ m }) => m.h ?? Infinity, cell: ({ m }) => healthy(m.h) },
  { id: 'i', head: 'Incarnation', network: true, label: 'incarnation', kind: 'number', by: ({ m }) => m.i ?? Infinity, cell: ({ m }) => m.i ?? '–' },
  {
    id: 'shards', head: 'Shards', kind: 'wide shards',
    by: ({ m }, state) => shardsOf(state, m.n).reduce((sum, owned) => sum + owned.count, 0), cell: ({ m }, state) => shardLines(state, m.n, SHARD_NUMBERS),
  },
  { id: 'tags', head: 'Tags', network: true, kind: 'wide', by: ({ m }) => text(m), cell: tags },
];

/**
 * Returns whether to show the protocol columns, such as address and ping time. They are always shown if the server
 * sends no overview of the instances. Otherwise the user chooses, and by default they are shown only on a page with
 * demo controls.
 */
function showsNetwork(state, ui) {
  return !state.overview || (ui.network ?? Boolean(state.hello.controls));
}

function columns(state, ui) {
  const network = showsNetwork(state, ui);
  return COLUMNS.filter((column) => (column.network ?? network) === network && (column.id !== 'shards' || state.shards));
}

function rowsOf(state) {
  const reports = new Map((state.overview?.instances ?? []).map((one) => [one.name, one]));
  return [...state.everyone.values()].map((m) => {
    const one = reports.get(m.n);
    const own = problemsOf(state, m.n);
    const [tone, word, why] = memberState(m, one, own);
    const order = m.s === 'ALIVE' && own.length ? STATES.SUSPECT.order : STATES[m.s]?.order ?? 9;
    return { n: m.n, m, one, tone, word, order, notes: [...own.map((p) => p.text), why].filter(Boolean) };
  });
}

function compare(a, b) {
  if (typeof a === 'number') return a - b;
  return natural(String(a), String(b));
}

/**
 * Sorts and filters the rows. The default order is by state, worst first. Within a state, this application's members
 * come first.
 */
function ordered(rows, state, ui) {
  const by = COLUMNS.find((column) => column.id === ui.sort.column)?.by;
  const own = rows.find(({ m }) => m.self)?.m;
  const foreign = ({ m }) => Number(!m.self && m.tags?.['boot.app'] !== undefined && !areInstances(m, own));
  rows.sort((a, b) => (by ? (ui.sort.down ? -1 : 1) * compare(by(a, state), by(b, state)) : a.order - b.order || foreign(a) - foreign(b)) || natural(a.n, b.n));
  const filter = ui.filter.trim().toLowerCase();
  return filter ? rows.filter(({ m }) => filter.split(/[\s,]+/).every((word) => text(m).includes(word))) : rows;
}

function head(ui, column) {
  const sorted = ui.sort.column === column.id;
  const direction = sorted ? (ui.sort.down ? 'descending' : 'ascending') : nothing;
  return html`<th scope="col" class=${column.kind === 'number' ? 'number' : nothing} aria-sort=${direction}>
    <button type="button" @click=${() => ui.sortBy(column.id)}>${column.head}${sorted ? (ui.sort.down ? ' ▼' : ' ▲') : ''}</button></th>`;
}

/** Renders a member's row. Its problems are sentences, so they get the whole width of a further row. */
function line(row, shown, state, ui) {
  const selected = ui.selected === row.n;
  return html`<tr role="row" class=${selected ? 'selected' : ''}>${shown.map((column) => html`
      <td role="cell" class=${column.kind ?? nothing} data-label=${column.label ?? nothing}>${column.cell(row, state, ui)}</td>`)}</tr>
    ${row.notes.length && !showsNetwork(state, ui) ? html`<tr role="row" class="problems"><td role="cell" class="wide" colspan=${shown.length}>
      ${row.notes.map((note) => html`<p>${safe(note)}</p>`)}</td></tr>` : nothing}
    ${selected && ui.detailAt === 'table' ? html`<tr role="row"><td role="cell" class="wide" colspan=${shown.length}>${detail(state, ui)}</td></tr>` : nothing}`;
}

function history(state) {
  if (!state.replaced.length) return nothing;
  return html`<details id="replaced" class="soft"><summary>${plural(state.replaced.length, 'earlier failure')}, replaced since</summary>
    <ul>${state.replaced.map((one) => html`<li>${safe(one.name)} failed at ${ago(one.failed, now(state))}, and ${safe(one.replacedBy)} has joined since.</li>`)}</ul></details>`;
}

function remarks(view, unasked) {
  if (!view) return nothing;
  const words = view.instances ? `${versions(view.instances)}${unasked && !view.notice ? ` Not asked: ${plural(unasked, 'other member')}.` : ''}` : '';
  return html`${view.notice ? html`<p class="notice">${icon('info')} ${safe(view.notice)}</p>` : nothing}<p class="soft">${safe(words)}</p>`;
}

export function members(state, ui) {
  const all = rowsOf(state);
  const wanted = ordered(all, state, ui);
  const { rows, stale } = ui.freeze(wanted);
  const shown = columns(state, ui);
  const old = ['STOPPED', 'LEFT'].includes(state.status);
  const network = showsNetwork(state, ui);
  return html`<div class="head"><h2 id="members-head">${network ? 'Members' : 'Instances'}</h2>
      <span class="soft">${wanted.length === all.length ? `${all.length} in all` : `${wanted.length} of ${all.length}`}${ui.sort.column === null ? ', problems first' : ''}${old && state.stopped ? `, as of ${clock(state.stopped)}` : ''}
      ${stale ? html`<button type="button" @click=${ui.sortAgain}>order is out of date, sort again</button>` : nothing}</span>
      ${state.overview ? html`<button type="button" id="columns" @click=${() => ui.showNetwork(!network)}>${network ? 'Show versions and problems' : 'Show addresses and tags'}</button>` : nothing}
      <label class="hidden" for="filter">Filter by name, address, tag=value, state:missing</label>
      <input id="filter" type="search" placeholder="filter: name, tag=value, state:…" .value=${ui.filter} @input=${(e) => ui.setFilter(e.target.value)}></div>
    <div class="scroll" tabindex="0" role="region" aria-label="Table of the members" @pointerenter=${ui.hold} @pointerleave=${ui.release}>
    <table role="table" class=${old ? 'old' : ''}><caption class="hidden">Members of the cluster as this node sees them</caption>
      <thead role="rowgroup"><tr role="row">${shown.map((column) => head(ui, column))}</tr></thead>
      <tbody role="rowgroup">${repeat(rows.slice(0, ui.rows), (row) => row.n, (row) => line(row, shown, state, ui))}</tbody></table>
    ${rows.length > ui.rows ? html`<button type="button" class="more" @click=${ui.more}>show ${(rows.length - ui.rows).toLocaleString('en')} more</button>` : nothing}</div>
    ${network ? nothing : remarks(state.overview, all.filter((row) => row.m.s === 'ALIVE' && !row.one).length)}${history(state)}${dismissal(state, ui)}`;
}
