/** Renders the instances' reports as cards: jobs, caches, settings, key owners and advice. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { marked, safe } from '../icons.js';
import { now } from '../stream.js';
import { ago, plural } from '../words.js';
import { card, more, table } from './card.js';
import { jobs } from './jobs.js';

const CLEARS = 3;
const NAMES = 6;
const REFRESH_MS = 2000;
const PATIENCE_MS = 10_000;

const distinct = (values) => [...new Set(values)];

function listed(names, noun) {
  return names.length > NAMES ? html`<details><summary>${plural(names.length, noun)}</summary>${safe(names.join(', '))}</details>` : safe(names.join(', '));
}

/**
 * Renders cache clears, latest first. Each cause has a row, rather than each cache, because one cause can clear all
 * caches.
 */
function caches(view, ui, t) {
  if (!view.caches.length) return nothing;
  const clears = view.caches.flatMap(({ name, clears: own }) => own.map((clear) => ({ ...clear, name, why: `${clear.cause} ${clear.reason}` })))
    .sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  const rows = distinct(clears.map((clear) => clear.why)).map((why) => {
    const same = clears.filter((clear) => clear.why === why);
    const times = distinct(same.map((clear) => `${ago(clear.time, t)} on ${clear.instance}`));
    const shown = ui.expanded.has(why) ? times : times.slice(0, CLEARS);
    return [listed(distinct(same.map((clear) => clear.name)).sort(), 'cache'),
      html`<p>${safe(same[0].reason)} <span class="mono">(${safe(same[0].cause)})</span></p>
        ${shown.map((time) => html`<p class="soft">${safe(time)}</p>`)}${more(why, times.length - shown.length, ui)}`];
  });
  const untouched = view.caches.filter((cache) => !cache.clears.length).map((cache) => cache.name);
  if (untouched.length) rows.push([listed(untouched, 'cache'), 'none']);
  return card('caches', 'Shared caches', 'Clears that the cluster caused', table('caches', ['Caches', 'Latest clears'], rows, ui), false);
}

function settings(view, ui) {
  const answered = view.instances.filter((one) => one.answer === 'ANSWERED').length;
  if (answered < 2) return nothing;
  if (!view.settings.length) {
    return card('settings', 'Settings', '', html`<p>${marked('alive', 'Alike')} on the ${answered} instances that answered.</p>`, false);
  }
  const rows = view.settings.map((setting) => [
    html`<span class="mono">${safe(setting.name)}</span>`,
    setting.values.map((one) => html`<div><b>${safe(one.value || 'not set')}</b> on ${listed(one.instances, 'instance')}</div>`),
  ]);
  return card('settings', 'Settings that differ', `among the ${answered} instances that answered`, table('settings', ['Setting', 'Values'], rows, ui), false);
}

/** Asks a view for the owner of a key. Base64 keeps the URL of a long key within the server's limit. */
async function ownerOf(key, view) {
  const base64 = btoa(String.fromCharCode(...new TextEncoder().encode(key))).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  try {
    const answer = await fetch(`owner?${new URLSearchParams({ base64, view })}`, { signal: AbortSignal.timeout(PATIENCE_MS) });
    return answer.ok ? await answer.json() : { notice: `The lookup was refused with status ${answer.status}.` };
  } catch {
    return { notice: 'The application is not responding.' };
  }
}

/** Shows the owner of a key, and keeps the answer up to date until another key is looked up. */
async function lookUp(event, state, ui) {
  event.preventDefault();
  const key = event.target.elements.key.value;
  let shown = {};
  ui.setOwner(shown);
  while (ui.owner === shown) {
    const { view } = state;
    const answer = document.hidden ? shown : { ...await ownerOf(key, view), view };
    if (ui.owner !== shown) return;
    shown = answer;
    ui.setOwner(shown);
    await new Promise((resolve) => { setTimeout(resolve, REFRESH_MS); });
  }
}

function found(answer, view) {
  if (!answer) return nothing;
  if (answer.view !== view) return html`<p>Asking…</p>`;
  if (answer.notice) return html`<p>${safe(answer.notice)}</p>`;
  const owner = (name) => html`<b>${safe(name ?? 'nobody')}</b>`;
  const belongs = (name) => html`“${safe(answer.key)}” belongs to ${owner(name)}`;
  if (!answer.shards.length) return html`<p>${belongs(answer.owner)}</p>`;
  // Each named set of shards assigns keys separately, so one key can have several owners.
  return html`${answer.shards.map((one) => html`<p>For <b>${safe(one.name)}</b>, ${belongs(one.owner)}, in shard ${one.shard}</p>`)}
    <p class="soft">For work without shards, if the application has any, ${belongs(answer.owner)}</p>`;
}

function owner(state, ui) {
  return state.overview.ownership ? card('owner', 'Who owns a key?', '', html`<form @submit=${(e) => lookUp(e, state, ui)}>
      <label class="hidden" for="owner-key">Key</label><input id="owner-key" name="key" required maxlength="1000" placeholder="a key, such as a tenant’s ID">
      <button>Look up</button></form><div role="status">${found(ui.owner, state.view)}</div>`, false) : nothing;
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
  return [jobs(view, ui, t), caches(view, ui, t), settings(view, ui), owner(state, ui), advice(view)];
}
