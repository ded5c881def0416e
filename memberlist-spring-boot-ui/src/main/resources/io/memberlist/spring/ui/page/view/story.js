import { html, nothing } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { icon, safe } from '../icons.js';
import { now } from '../stream.js';
import { KIND_NAMES, clock, entry, incident as inALine, kinds, latestIncident, step } from '../words.js';

/** A reader within this many pixels of the end follows new steps. */
const SLACK = 40;

function several(story) {
  return Object.keys(story.members ?? {}).length > 1;
}

function asText(story, t, state) {
  return [inALine(story, t, state), ...story.steps.map((s) => {
    const [, sentence, reason] = step(s, several(story));
    return `${clock(s.t, true)} ${sentence}${reason ? ` (${reason})` : ''}`;
  })].join('\n');
}

function steps(story) {
  return html`<div class="course" tabindex="0" role="group" aria-label="Steps of the incident"><ol class="steps">${story.steps.map((s) => {
    const [tone, sentence, reason] = step(s, several(story));
    return html`<li class="tone-${tone}"><time>${clock(s.t, true)}</time> <b>${safe(sentence)}</b>
      ${reason ? html`<div class="soft">${safe(reason)}</div>` : nothing}</li>`;
  })}</ol></div>`;
}

/**
 * Returns a function that scrolls to the incident's latest step after drawing, unless the reader has scrolled away
 * from it. Another incident starts at its latest step.
 */
export function followSteps() {
  const before = document.querySelector('.course');
  const [text, height] = [before?.textContent, before?.clientHeight];
  const following = before && before.scrollHeight - before.scrollTop - before.clientHeight < SLACK;
  return () => {
    const course = document.querySelector('.course');
    if (!course) return;
    const moved = course.textContent !== text || course.clientHeight !== height;
    if (course !== before || (following && moved)) course.scrollTop = course.scrollHeight;
  };
}

function incident(state, ui) {
  const latest = latestIncident(state.stories);
  const story = state.stories.find((s) => s.id === ui.story) ?? latest;
  if (!story) {
    return html`<p class="soft">When a member stops answering, you can follow how the others react here.</p>`;
  }
  const t = now(state);
  const pick = (id) => ui.setStory(id === latest.id && !ui.replay ? null : id);
  return html`<div class="head"><label class="hidden" for="incident">Incident</label>
      <select id="incident" @change=${(e) => pick(Number(e.target.value))}>
        ${repeat(state.stories, (s) => s.id, (s) => html`<option value=${s.id} .selected=${s === story}>${inALine(s, t, state)}</option>`)}</select>
    ${story === latest ? nothing : html`<button type="button" id="latest" @click=${() => pick(latest.id)}>Latest</button>`}
      <button type="button" id="replay-start" @click=${() => ui.startReplay(story)}>Replay</button>
      <button type="button" @click=${() => ui.copy(asText(story, t, state))}>Copy</button></div>
    ${repeat([story], (s) => s.id, steps)}`;
}

function line(e) {
  const [tone, subject, sentence] = entry(e);
  return html`<li class="tone-${tone}"><time>${clock(e.t)}</time>${icon(tone)}<span>${subject ? html`${safe(subject)} ` : nothing}${safe(sentence)}</span></li>`;
}

export function story(state, ui) {
  const log = state.log.filter((e) => (ui.kind ? e.k === ui.kind : e.k !== 'reaped'));
  const present = kinds.filter((k) => k === ui.kind || state.log.some((e) => e.k === k));
  return html`<div class="head"><h2 id="story-head">What happened</h2></div>
    <div class="incident">${incident(state, ui)}</div>
    <div class="head"><label class="soft" for="kind">Events, newest first</label>
      <select id="kind" @change=${(e) => ui.setKind(e.target.value)}>
        <option value="">all</option>
        ${present.map((k) => html`<option value=${k} ?selected=${k === ui.kind}>${KIND_NAMES[k] ?? k}</option>`)}</select></div>
    <ol class="feed" tabindex="0" aria-label="Events, newest first">${repeat(log, (e) => `${e.view}${e.q}`, line)}</ol>`;
}
