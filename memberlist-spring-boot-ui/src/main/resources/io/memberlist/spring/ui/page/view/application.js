/** What all instances of the application say about themselves: one card for each question of an operator. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { marked, safe } from '../icons.js';
import { now } from '../stream.js';
import { ago, plural } from '../words.js';
import { card, more, table } from './card.js';
import { jobs } from './jobs.js';

const CLEARS = 3;
const NAMES = 6;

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

function hint(item) {
  const all = html`<span class="mono">${item.property}=false</span>`;
  return item.names?.length ? html`To hide a name, add it to <span class="mono">memberlist.advice.ignore</span>. To hide all: ${all}` : html`To hide this: ${all}`;
}

function advice(view) {
  if (!view.advice.length && !view.adviceUnseen) return nothing;
  return card('advice', 'Still per instance', 'Advice; not counted as a problem', html`<ul>${view.advice.map((item) => html`
    <li><p>${safe(item.text)} <b>${safe(item.remedy)}</b></p><p class="soft">${hint(item)}</p></li>`)}
    ${view.adviceUnseen ? html`<li class="soft">${safe(view.adviceUnseen)}</li>` : nothing}</ul>`, false);
}

export function application(state, ui) {
  const view = state.overview;
  if (!view?.instances) return nothing;
  const t = now(state);
  return [jobs(view, ui, t), caches(view, ui, t), settings(view, ui), owner(view, ui), advice(view)];
}
