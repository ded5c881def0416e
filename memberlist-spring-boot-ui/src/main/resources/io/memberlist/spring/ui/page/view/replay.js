import { html, nothing } from '../lib/lit-html/lit-html.js';
import { safe } from '../icons.js';
import { clock } from '../words.js';

/** Renders the playback controls while an incident is replayed. */
export function replayBar(ui) {
  if (!ui.replay) return nothing;
  const r = ui.replay;
  const frame = r.frame();
  return html`<div id="replay" role="group" aria-label="Replay">
    <p role="status"><time>${clock(frame.t, true)}</time> <b>${safe(frame.text)}</b> ${safe(frame.reason)}</p>
    <button type="button" aria-label="Step back" @click=${() => r.step(-1)}>◀</button>
    <button type="button" id="replay-play" @click=${() => r.toggle()}>${r.playing ? 'Pause' : 'Play'}</button>
    <button type="button" aria-label="Step forward" @click=${() => r.step(1)}>▶</button>
    <span class="soft">${r.at + 1} of ${r.frames.length}</span>
    <button type="button" id="replay-end" @click=${() => ui.endReplay()}>Back to now</button></div>`;
}
