/** What all instances of the application say about themselves: one card for each question of an operator. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { icon, safe } from '../icons.js';
import { natural } from '../names.js';
import { now } from '../stream.js';
import { ago, age, instanceState, plural, seconds, versions } from '../words.js';

const ROWS = 12;
const CLEARS = 3;
const NAMES = 6;

function card(id, title, note, body, wide = true) {
  return html`<section id=${id} class="card ${wide ? '' : 'half'}" aria-labelledby="${id}-head">
    <div class="head"><h2 id="${id}-head">${title}</h2><span class="soft">${safe(note)}</span></div>${body}</section>`;
}

/** On a narrow screen each row becomes a block, which needs the roles to stay a table. Empty cells are left out there. */
function table(id, heads, rows, ui) {
  const shown = ui.expanded.has(id) ? rows : rows.slice(0, ROWS);
  return html`<table role="table" class="stacked" aria-labelledby="${id}-head">
    <thead role="rowgroup"><tr role="row">${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
    <tbody role="rowgroup">${shown.map((cells) => html`<tr role="row">${heads.map((head, i) => html`
      <td role="cell" class=${cells[i] === undefined ? 'empty' : nothing} data-label=${i ? head : nothing}><div>${cells[i] ?? '–'}</div></td>`)}</tr>`)}</tbody></table>
    ${more(id, rows.length - shown.length, ui)}`;
}

function more(id, hidden, ui) {
  return hidden > 0 ? html`<button type="button" class="more" @click=${() => ui.expand(id)}>show ${hidden} more</button>` : nothing;
}

function marked(tone, words) {
  return html`<span class="tone-${tone}"><span class="state">${icon(tone)} ${words}</span></span>`;
}

const text = (value) => (value === undefined ? undefined : safe(value));

function instances(view, state, ui) {
  const rank = (one) => ['dead', 'suspect', 'info', 'alive'].indexOf(instanceState(one)[0]);
  const rows = [...view.instances].sort((a, b) => rank(a) - rank(b) || natural(a.name, b.name)).map((one) => {
    const [tone, word, why] = instanceState(one);
    const notes = [...(one.problems ?? []).map((problem) => problem.text), why].filter(Boolean);
    return [
      html`<b>${safe(one.name)}</b>`, marked(tone, word), text(one.version), text(one.library), one.events?.waiting.toLocaleString('en'),
      one.events?.waiting ? age(one.events.oldestMillis) : undefined, notes.length ? notes.map((note) => html`<p>${safe(note)}</p>`) : undefined,
    ];
  });
  const others = view.notice ? 0 : [...state.everyone.values()].filter((m) => m.s === 'ALIVE' && !view.instances.some((one) => one.name === m.n)).length;
  const note = `${versions(view.instances)}${others ? ` Not asked: ${plural(others, 'other member')}.` : ''}`;
  return card('instances', 'Instances', note, html`
    ${view.notice ? html`<p class="notice">${icon('info')} ${safe(view.notice)}</p>` : nothing}
    ${table('instances', ['Instance', 'State', 'Application', 'Memberlist', 'Events waiting', 'Oldest', 'Problems'], rows, ui)}`);
}

function jobs(view, ui, t) {
  if (!view.jobs.length) return nothing;
  const failed = (job) => Number(job.lastRun?.outcome === 'FAILURE');
  const rows = [...view.jobs].sort((a, b) => failed(b) - failed(a)).map((job) => {
    const run = job.lastRun;
    const known = [html`<b>${safe(job.name)}</b>`, text(job.schedule), job.instance === undefined ? 'nobody' : safe(job.instance)];
    if (!run) return [...known, 'none known'];
    const outcome = failed(job) ? html`${marked('dead', 'Failed')} <div class="mono">${safe(run.exception)}</div>` : marked('alive', 'Succeeded');
    const took = run.durationMillis < 90_000 ? seconds(run.durationMillis) : age(run.durationMillis);
    return [...known, html`${ago(run.started, t)} on ${safe(run.instance)}`, took, outcome];
  });
  return card('jobs', 'Jobs', '', table('jobs', ['Job', 'Schedule', 'Now on', 'Last run', 'Took', 'Outcome'], rows, ui));
}

function caches(view, ui, t) {
  if (!view.caches.length) return nothing;
  const latest = (cache) => Date.parse(cache.clears[0]?.time) || 0;
  const rows = [...view.caches].sort((a, b) => latest(b) - latest(a)).map((cache) => {
    const id = `cache ${cache.name}`;
    const shown = ui.expanded.has(id) ? cache.clears : cache.clears.slice(0, CLEARS);
    const clears = shown.map((clear) => html`<p>${ago(clear.time, t)} on ${safe(clear.instance)}<br>
      <span class="soft">${safe(clear.reason)} <span class="mono">(${safe(clear.cause)})</span></span></p>`);
    return [html`<b>${safe(cache.name)}</b>`, shown.length ? html`${clears}${more(id, cache.clears.length - shown.length, ui)}` : 'none'];
  });
  return card('caches', 'Shared caches', 'Clears that the cluster caused', table('caches', ['Cache', 'Latest clears'], rows, ui), false);
}

function settings(view, ui) {
  const answered = view.instances.filter((one) => one.answer === 'ANSWERED').length;
  if (answered < 2) return nothing;
  if (!view.settings.length) {
    return card('settings', 'Settings', '', html`<p>${marked('alive', 'Alike')} on the ${answered} instances that answered.</p>`, false);
  }
  const where = (names) => (names.length > NAMES ? html`<details><summary>${plural(names.length, 'instance')}</summary>${safe(names.join(', '))}</details>` : safe(names.join(', ')));
  const rows = view.settings.map((setting) => [
    html`<span class="mono">${safe(setting.name)}</span>`,
    setting.values.map((one) => html`<div><b>${safe(one.value || 'not set')}</b> on ${where(one.instances)}</div>`),
  ]);
  return card('settings', 'Settings that differ', `among the ${answered} instances that answered`, table('settings', ['Setting', 'Values'], rows, ui), false);
}

async function lookUp(event, ui) {
  event.preventDefault();
  const key = event.target.elements.key.value;
  const asked = { key, notice: 'Asking…' };
  ui.setOwner(asked);
  let answer;
  try {
    answer = await (await fetch(`owner?${new URLSearchParams({ key })}`)).json();
  } catch {
    answer = {};
  }
  if (ui.owner === asked) ui.setOwner(answer.shards || answer.notice ? answer : { notice: 'The application is not responding.' });
}

function found(answer) {
  if (!answer) return nothing;
  if (answer.notice) return html`<p>${safe(answer.notice)}</p>`;
  const owner = (name) => html`<b>${safe(name ?? 'nobody')}</b>`;
  const belongs = (name) => html`“${safe(answer.key)}” belongs to ${owner(name)}`;
  if (!answer.shards.length) return html`<p>${belongs(answer.owner)}</p>`;
  // Each kind of work divides the keys in its own way, so one key can have several owners.
  return html`${answer.shards.map((one) => html`<p>For <b>${safe(one.name)}</b>, ${belongs(one.owner)}, in shard ${one.shard}</p>`)}
    <p class="soft">For work without shards, if the application has any, ${belongs(answer.owner)}</p>`;
}

function owner(view, ui) {
  return view.ownership ? card('owner', 'Who owns a key?', '', html`<form @submit=${(e) => lookUp(e, ui)}>
      <label class="hidden" for="owner-key">Key</label><input id="owner-key" name="key" required maxlength="1000" placeholder="a key, such as a tenant’s ID">
      <button>Look up</button></form><div role="status">${found(ui.owner)}</div>`, false) : nothing;
}

function advice(view) {
  return view.advice.length ? card('advice', 'Still per instance', 'Advice; not counted as a problem', html`<ul>${view.advice.map((item) => html`
    <li><p>${safe(item.text)} <b>${safe(item.remedy)}</b></p><p class="soft">To hide this: <span class="mono">${item.property}=false</span></p></li>`)}</ul>`, false) : nothing;
}

export function application(state, ui) {
  const view = state.overview;
  if (!view) return nothing;
  if (!view.instances) return card('instances', 'Instances', view.notice ?? 'Asking…', nothing);
  const t = now(state);
  return [instances(view, state, ui), jobs(view, ui, t), caches(view, ui, t), settings(view, ui), owner(view, ui), advice(view)];
}
