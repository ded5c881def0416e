import { html } from '../lib/lit-html/lit-html.js';
import { safe } from '../icons.js';
import { change, counts, plural, problemsOf, seconds } from '../words.js';

function figure(id, head, value, more) {
  return html`<div class="figure" id=${id} title=${more}><dt>${head}</dt><dd>${value}<span class="hidden"> ${safe(more)}</span></dd></div>`;
}

function members(state) {
  const n = counts([...state.everyone.values()]);
  const more = [[n.SUSPECT, 'suspected'], [n.DEAD, 'missing'], [n.LEFT, 'left']].filter(([some]) => some).map(([some, word]) => `${some} ${word}`);
  return figure('figure-members', 'Members', (n.ALIVE + n.SUSPECT).toLocaleString('en'), more.join(', ') || 'nobody is missing');
}

/** Renders how long an update takes to spread: measured if the server runs demo nodes, otherwise estimated. */
function news(state) {
  const s = state.spread;
  const usual = state.expected ? `about ${(state.expected / 1000).toFixed(1)} s` : '–';
  if (!s) return figure('figure-change', 'Updates take', usual, 'until everyone knows it, expected for a cluster of this size');
  if (s.missing?.length) return figure('figure-change', 'Update reached', `${s.known.length} of ${s.of}`, `${change(s.what)}: not known to ${s.missing.join(', ')}`);
  return s.took === undefined
    ? figure('figure-change', 'Update reached', `${s.known.length} of ${s.of}`, change(s.what))
    : figure('figure-change', 'Change spread in', seconds(s.took), `until everyone knew: ${change(s.what)}; expected: ${usual}`);
}

function failure(state) {
  const missing = (name) => state.everyone.get(name)?.s === 'DEAD';
  const last = [...state.everyone.values()].filter((m) => m.s === 'DEAD').sort((a, b) => b.c - a.c)[0];
  const failed = state.stories.filter((story) => story.open).flatMap((story) => story.steps)
    .filter((s) => s.heard && missing(s.n)).sort((a, b) => b.t - a.t)[0];
  const d = state.detection;
  if (d && (missing(d.node) || !failed)) {
    return figure('figure-failure', 'Failure noticed in', seconds(d.took), `${d.node}, from when it ${d.kind === 'cut' ? 'was cut off' : 'stopped'} until the first member knew`);
  }
  if (failed) return figure('figure-failure', 'Failure noticed in', `≤ ${seconds(failed.t - failed.heard)}`, `${failed.n}, since its last answer`);
  return figure('figure-failure', 'Failure noticed in', '–', last ? `this node cannot tell when ${last.n} stopped` : 'no member is missing');
}

function health(state) {
  const score = state.healthScore ?? 0;
  const interval = state.hello?.config.probeInterval ?? 1000;
  const problems = problemsOf(state, state.view).length;
  // A node that nobody answers doubts itself, but its score then says nothing about its speed.
  const deserted = score > 0 && ![...state.everyone.values()].some((m) => m.s === 'ALIVE' && !m.self);
  if (deserted) return figure('figure-health', 'This node is', 'alone', 'nobody answers its pings');
  if (score === 0 && problems) return figure('figure-health', 'This node has', plural(problems, 'problem'), 'its row in the table says more');
  return figure('figure-health', 'This node is', score === 0 ? 'fine' : score < 3 ? 'a little slow' : 'too slow',
    score === 0 ? `it pings somebody every ${seconds(interval)}` : `it pings somebody every ${seconds(interval * (score + 1))} instead of ${seconds(interval)}`);
}

export function figures(state) {
  return html`${members(state)}${news(state)}${failure(state)}${health(state)}`;
}
