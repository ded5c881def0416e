/** Renders the jobs of all instances. The server decides which have a problem. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { marked, safe } from '../icons.js';
import { ago, ahead, jobState, took, TONES } from '../words.js';
import { card, table } from './card.js';

const line = (content) => html`<div class="soft">${content}</div>`;

/** Lets a long class or method name wrap at its dots. */
const dotted = (name) => name.split(/(?<=\.)/).map((part) => html`${safe(part)}<wbr>`);

function present(job, [tone, word], t) {
  return html`${marked(tone, word)}
    ${job.runningSince ? line(`running since ${ago(job.runningSince, t)}`) : nothing}
    ${job.waitingSince ? line(`due since ${ago(job.waitingSince, t)}`) : nothing}
    ${job.blockedBy ? line(html`<b>${safe(job.blockedBy)}</b> holds the scheduler`) : nothing}`;
}

function lastRun(run, t) {
  if (!run) return 'none known';
  return html`${ago(run.started, t)}${line(html`on ${safe(run.instance)}${run.outcome === 'LOST' ? '' : `, took ${took(run.durationMillis)}`}`)}`;
}

function nextRun(job, t) {
  if (job.removed) return undefined;
  return html`${job.nextRun ? ahead(job.nextRun, t) : '–'}${line(job.instance === undefined ? 'no instance has it' : html`on ${safe(job.instance)}`)}`;
}

/** Renders a job's latest failure, omitting time and instance if it was also the last run. */
function failure({ lastFailure: run, lastRun: last }, t) {
  if (!run) return undefined;
  const what = run.outcome === 'LOST' ? 'lost in a crash' : html`<span class="mono">${dotted(run.exception)}</span>`;
  return run.started === last?.started ? what : html`${what}${line(html`${ago(run.started, t)} on ${safe(run.instance)}`)}`;
}

export function jobs(view, ui, t) {
  if (!view.jobs.length) return nothing;
  const rank = ([job, [tone]]) => (tone === 'info' || tone === 'alive' ? TONES.length - Boolean(job.runningSince) - Boolean(job.schedule) : TONES.indexOf(tone));
  const rows = view.jobs.map((job) => [job, jobState(job, view.problems)]).sort((a, b) => rank(a) - rank(b)).map(([job, state]) => [
    html`<b>${dotted(job.name)}</b>${job.schedule ? line(safe(job.schedule)) : nothing}`,
    present(job, state, t), lastRun(job.lastRun, t), nextRun(job, t), failure(job, t),
  ]);
  return card('jobs', 'Jobs', '', table('jobs', ['Job', 'State', 'Last run', 'Next run', 'Latest failure'], rows, ui));
}
