/** Lays out the cluster picture. Sorts the members by name, so that an ordinary update does not move them. */
import { natural } from './names.js';

const GOLDEN = 2.39996;
export const MOST = 600;

/**
 * Returns the angles of evenly spaced points on an ellipse, clockwise from 12 o'clock. Equal angles would crowd the
 * points at its narrow ends.
 */
function evenly(count, rx, ry) {
  const steps = 720;
  const angle = (k) => -Math.PI / 2 + (2 * Math.PI * k) / steps;
  const way = [0];
  for (let k = 1; k <= steps; k += 1) {
    const a = angle(k - 0.5);
    way.push(way[k - 1] + Math.hypot(rx * Math.sin(a), ry * Math.cos(a)));
  }
  let k = 0;
  return Array.from({ length: count }, (_, i) => {
    const wanted = (way[steps] * i) / count;
    while (way[k + 1] <= wanted) k += 1;
    return angle(k + (wanted - way[k]) / (way[k + 1] - way[k]));
  });
}

/**
 * Returns 2 * count points on an ellipse. Members take the even indices, so that a partition line can pass between two
 * members at an odd one.
 */
function ellipse(count, cx, cy, rx, ry) {
  return evenly(2 * count, rx, ry).map((a) => ({ x: cx + rx * Math.cos(a), y: cy + ry * Math.sin(a) }));
}

function sunflower(names, cx, cy, rx, ry) {
  return names.map((name, i) => {
    const share = Math.sqrt((i + 0.5) / names.length);
    const angle = i * GOLDEN;
    const at = i === 0 ? { x: cx, y: cy } : { x: cx + rx * share * Math.cos(angle), y: cy + ry * share * Math.sin(angle) };
    return [name, at];
  });
}

/** Returns at most MOST members to draw, preferring the local member and those that are not alive. */
function chosen(members) {
  if (members.length <= MOST) return members;
  const first = members.filter((m) => m.self || m.s !== 'ALIVE');
  const rest = members.filter((m) => !m.self && m.s === 'ALIVE');
  return first.concat(rest).slice(0, MOST);
}

/** Returns the indices of the members whose next neighbour on the ring is in another group. */
function borders(ring, groupOf) {
  return ring.flatMap((name, i) => (groupOf(name) === groupOf(ring[(i + 1) % ring.length]) ? [] : [i]));
}

/** Returns a line through two points, extended beyond the picture's edges. */
function across(a, b, width, height) {
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const far = width + height;
  const ux = ((b.x - a.x) / length) * far;
  const uy = ((b.y - a.y) / length) * far;
  return [{ x: a.x - ux, y: a.y - uy }, { x: b.x + ux, y: b.y + uy }];
}

/**
 * Returns the layout (called `plan` elsewhere), including positions by name (`at`) and the line between two partitioned
 * groups (`wall`).
 */
export function layout(all, narrow, groups) {
  const members = chosen(all);
  const names = members.map((m) => m.n).sort(natural);
  const width = narrow ? 430 : 760;
  const height = narrow ? 400 : 430;
  const cx = width / 2;
  const cy = height / 2;
  const dense = members.length > 24;
  const split = groups?.length === 2 && members.length > 1;
  const groupOf = (name) => Number(split && groups[1].includes(name));
  const crowded = !dense && members.length > (narrow ? 10 : 12);
  const rx = narrow ? 140 : (crowded ? 265 : 250);
  const ry = narrow ? 140 : (crowded ? 155 : 145);
  let at;
  let wall = null;
  if (members.length === 1) {
    at = [[names[0], { x: cx, y: cy }]];
  } else if (dense) {
    const own = members.find((m) => m.self)?.n;
    const order = own ? [own, ...names.filter((n) => n !== own)] : names;
    const flowerX = narrow ? 195 : 345;
    const flowerY = narrow ? 180 : 195;
    if (split) {
      const half = flowerX / 2 - 14;
      at = [0, 1].flatMap((g) => sunflower(order.filter((n) => groupOf(n) === g), cx + (g ? 1 : -1) * (flowerX / 2 + 6), cy, half, flowerY));
      wall = across({ x: cx, y: 0 }, { x: cx, y: height }, width, height);
    } else {
      at = sunflower(order, cx, cy, flowerX, flowerY);
    }
  } else {
    let ring = names;
    if (split && borders(ring, groupOf).length > 2) ring = [...names].sort((a, b) => groupOf(a) - groupOf(b) || natural(a, b));
    const places = ellipse(ring.length, cx, cy, rx, ry);
    at = ring.map((name, i) => [name, places[2 * i]]);
    const [one, other] = borders(ring, groupOf);
    if (other !== undefined) wall = across(places[2 * one + 1], places[2 * other + 1], width, height);
  }
  return {
    width, height, small: narrow, dense, crowded, drawn: members, wall, groupOf,
    radius: dense ? (members.length <= 120 ? 9 : 6.2) : crowded ? (narrow ? 13 : 18) : (narrow ? 24 : 27),
    at: new Map(at),
    mesh: !dense && members.length <= 12,
  };
}

/** Returns the fraction of a message's path at which it crosses the partition line, or null. */
export function breaksAt(plan, from, to) {
  if (!plan.wall || plan.groupOf(from) === plan.groupOf(to)) return null;
  const a = plan.at.get(from);
  const b = plan.at.get(to);
  const [p, q] = plan.wall;
  const side = (c) => (q.x - p.x) * (c.y - p.y) - (q.y - p.y) * (c.x - p.x);
  return a && b ? side(a) / (side(a) - side(b)) : null;
}

export const TILE = 17;
const TILES_PER_ROW = 4;

/** Positions a member's shard tiles in arcs facing the centre, which leaves the outside for its name. */
export function tilePlaces(plan, name, count, width) {
  const at = plan.at.get(name);
  const inward = plan.at.size === 1 ? -Math.PI / 2 : Math.atan2(plan.height / 2 - at.y, plan.width / 2 - at.x);
  const step = width + 6;
  return Array.from({ length: count }, (_, i) => {
    const row = Math.floor(i / TILES_PER_ROW);
    const inRow = Math.min(TILES_PER_ROW, count - row * TILES_PER_ROW);
    const r = plan.radius + 14 + width / 2 + row * step;
    // Shard numbers increase from left to right, whether the arc is above or below the member.
    const angle = inward + (Math.sin(inward) > 0 ? -1 : 1) * ((i % TILES_PER_ROW) - (inRow - 1) / 2) * (step / r);
    return { x: at.x + r * Math.cos(angle), y: at.y + r * Math.sin(angle) };
  });
}

const LINE = 14;
const pen = document.createElement('canvas').getContext('2d');
const widths = new Map();

function widthOf(text) {
  if (!widths.has(text)) {
    if (widths.size > 5000) widths.clear();
    pen.font = '12.5px system-ui, -apple-system, "Segoe UI", Roboto, "DejaVu Sans", sans-serif';
    widths.set(text, pen.measureText(text).width + 4);
  }
  return widths.get(text);
}

function over(a, b) {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

/** Returns the offset, text anchor and bounding box of a label on one side of a member. */
function placed(at, side, away, width, lines) {
  const tall = lines * LINE;
  const x = side === 'right' ? away : side === 'left' ? -away : 0;
  const y = side === 'below' ? away + 10 : side === 'above' ? -away - tall + LINE - 2 : 4 - (tall - LINE) / 2;
  const anchor = side === 'right' ? 'start' : side === 'left' ? 'end' : 'middle';
  const left = at.x + x - { start: 0, middle: width / 2, end: width }[anchor];
  const top = at.y + y - 11;
  return { x, y, anchor, box: { left, right: left + width, top, bottom: top + tall } };
}

/**
 * Positions the `wanted` labels, each `{ n, lines }`, in order, and omits those that find no free space. A label
 * overlaps no label, shard tile or member, except unlabelled members in a large cluster.
 */
export function labels(plan, wanted, tiles = []) {
  const named = new Set(wanted.map(({ n }) => n));
  const discs = [...plan.at].filter(([n]) => !plan.dense || named.has(n)).map(([n, p]) => ({ n, left: p.x - plan.radius, right: p.x + plan.radius, top: p.y - plan.radius, bottom: p.y + plan.radius }));
  const taken = tiles.map(({ x, y, width }) => ({ left: x - width / 2, right: x + width / 2, top: y - TILE / 2, bottom: y + TILE / 2 }));
  const found = new Map();
  for (const { n, lines } of wanted) {
    const at = plan.at.get(n);
    const width = Math.max(...lines.map(widthOf));
    const out = at.y < plan.height * 0.42 ? ['above', 'below'] : ['below', 'above'];
    const aside = at.x < plan.width / 2 ? ['left', 'right'] : ['right', 'left'];
    const sides = plan.crowded || plan.dense ? [...aside, ...out] : [...out, ...aside];
    const gap = plan.radius + (plan.dense ? 4 : 12);
    for (const [side, away] of [0, 14, 28].flatMap((more) => sides.map((s) => [s, gap + more]))) {
      const place = placed(at, side, away, width, lines.length);
      const { box } = place;
      if (box.left >= 0 && box.right <= plan.width && box.top >= 0 && box.bottom <= plan.height
        && !taken.some((other) => over(box, other)) && !discs.some((disc) => over(box, disc))) {
        taken.push(box);
        found.set(n, place);
        break;
      }
    }
  }
  return found;
}

/** Positions the seeds in a ring around the local member, which has not joined yet. */
export function seedPlaces(seeds, plan) {
  const places = ellipse(seeds.length, plan.width / 2, plan.height / 2, plan.width * 0.33, plan.height * 0.33);
  return seeds.map((seed, i) => [seed, places[2 * i]]);
}

/** Returns an SVG path for the fraction `share` of a circle, clockwise from 12 o'clock. */
export function arc(r, share) {
  const s = Math.min(0.9999, Math.max(0.0001, share));
  const a = 2 * Math.PI * s - Math.PI / 2;
  return `M0 ${-r}A${r} ${r} 0 ${s > 0.5 ? 1 : 0} 1 ${(r * Math.cos(a)).toFixed(2)} ${(r * Math.sin(a)).toFixed(2)}`;
}
