/** Renders shards beside their owners, if the application has any. */
import { html, nothing, svg } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { tilePlaces, TILE } from '../geometry.js';
import { safe } from '../icons.js';
import { fitted } from '../names.js';
import { shardsOwned, shardsShown } from '../words.js';

const NAME_LENGTH = 32;
const DIGIT_WIDTH = 7;

/** Returns the one set of shards that the picture shows: the selected one, or else the first. */
function shown(state, ui) {
  if (state.status === 'STOPPED') return undefined; // A stopped node knows no owners.
  return state.shards?.find((table) => table.name === ui.shards) ?? state.shards?.[0];
}

/**
 * Returns one tile per shard or, if those would not fit, one per owner with a count. Returns none in a large cluster,
 * or during a replay, which shows the past.
 */
export function tiles(state, ui, plan) {
  const table = shown(state, ui);
  if (!table || ui.replay || plan.dense) return [];
  const most = plan.crowded ? 2 : plan.small ? 6 : 12;
  const numbered = table.owners.every((owner) => owner.numbers && owner.count <= most);
  return table.owners.filter((owner) => plan.at.has(owner.n)).flatMap((owner) => {
    const texts = numbered ? owner.numbers.map(String) : [`×${owner.count}`];
    const width = Math.max(TILE, DIGIT_WIDTH * Math.max(...texts.map((text) => text.length)) + 4);
    return tilePlaces(plan, owner.n, texts.length, width).map((at, i) => ({
      ...at, width, numbered, owner: owner.n, text: texts[i], rank: numbered ? owner.numbers[i] : 0, key: numbered ? texts[i] : `of ${owner.n}`,
    }));
  }).sort((a, b) => a.rank - b.rank); // Keep the DOM order stable, or tiles would jump instead of gliding.
}

/** Renders the tiles, hidden from screen readers because the member table has the same information. */
export function tileLayer(all) {
  return svg`<g aria-hidden="true">${repeat(all, (tile) => tile.key, (tile) => svg`<g class="shard" data-owner=${tile.owner}
      transform="translate(${tile.x.toFixed(1)} ${tile.y.toFixed(1)})">
    <rect x=${-tile.width / 2} y=${-TILE / 2} width=${tile.width} height=${TILE} rx="4" /><text y="3.7">${tile.text}</text></g>`)}</g>`;
}

function choice(state, ui, table) {
  if (state.shards.length === 1) return safe(fitted(table.name, NAME_LENGTH));
  return html`<select id="shards" aria-label="Shards in the picture" @change=${(e) => ui.setShards(e.target.value)}>
    ${state.shards.map((one) => html`<option .value=${one.name} .selected=${one === table}>${fitted(one.name, NAME_LENGTH)}</option>`)}</select>`;
}

export function shardLegend(state, ui, all) {
  const table = shown(state, ui);
  if (!table) return nothing;
  return html`<div class="legend" id="shard-legend"><b>Shards</b><span>
    <svg viewBox="-7 -7 14 14" width="14" height="14" aria-hidden="true" class="shard-key"><rect x="-6" y="-6" width="12" height="12" rx="3" /></svg>
    ${choice(state, ui, table)}</span><span>${shardsShown(table, all[0])}</span></div>`;
}

/** Returns a member's shards, with one entry per named set in which it owns any. */
export function shardsOf(state, member) {
  return (state.shards ?? []).flatMap((table) => table.owners.filter((owner) => owner.n === member).map((owner) => ({ ...owner, name: table.name })));
}

/**
 * Renders a line per set of shards: the member's shard numbers, or only their count if there are more than `most` or
 * the server omitted them.
 */
export function shardLines(state, member, most = Infinity) {
  const owned = shardsOf(state, member);
  return owned.length ? owned.map((one) => html`<div>${safe(one.name)}: ${shardsOwned(one, most)}</div>`) : nothing;
}
