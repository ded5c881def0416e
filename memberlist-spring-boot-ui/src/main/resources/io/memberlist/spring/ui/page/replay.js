/** Replays an incident step by step, showing only the messages that belong to it. */
import { step } from './words.js';

const FRAME_MS = 1800;
const BECOMES = { suspected: 'SUSPECT', failed: 'DEAD', refuted: 'ALIVE', returned: 'ALIVE', left: 'LEFT' };

/** Returns a step's messages in the format of `traffic` events: [delay, kind, from, to, arrived]. */
function messages(s, self, by) {
  switch (s.k) {
    case 'ping-unanswered': return [[0, 'p', s.by, s.n, 0]];
    case 'asked-others': return (s.via ?? []).flatMap((via) => [[0, 'i', by, via, 1], [500, 'i', via, s.n, 0]]);
    case 'suspected': return (s.by ?? []).filter((one) => one !== self).map((one) => [0, 'g', one, self, 1]);
    case 'confirmed': return s.by === self ? [] : [[0, 'g', s.by, self, 1]];
    default: return [];
  }
}

/** Returns one frame per step of the incident, plus frames that show which member gossiped a change to which. */
function frames(story, self) {
  const all = [];
  const states = new Map();
  let by = self;
  let knows = [];
  const add = (t, text, reason, sent, about) => all.push({
    t, text, reason, knows: [...knows], states: new Map(states), messages: sent, bright: [...new Set([...about, ...knows, ...sent.flatMap((m) => [m[2], m[3]])])],
  });
  const spreading = (s, start, about) => (s.told ?? []).forEach(([from, to, ms]) => {
    knows.push(to);
    if (from) add(start + ms, `${from} told ${to}`, `${ms} ms after the first one knew`, [[0, 'g', from, to, 1]], about);
    else if (s.k !== 'suspected') add(start + ms, `${to} found out by itself`, '', [], about);
  });
  for (const s of story.steps) {
    const [, text, reason] = step(s, true);
    const about = [s.n, ...(s.also ?? [])].filter(Boolean);
    if (BECOMES[s.k]) about.forEach((n) => states.set(n, BECOMES[s.k]));
    if (s.k === 'ping-unanswered') by = s.by;
    if (s.k === 'suspected' || s.k === 'failed') knows = [];
    if (s.k === 'everybody-knows') spreading(s, s.t - s.ms, about);
    add(s.t, text, reason, s.told ? [] : messages(s, self, by), about);
    if (s.k === 'suspected') spreading(s, s.t, about);
  }
  return all;
}

export class Replay {
  at = 0;
  playing = true;
  #timer = 0;
  #shown;

  /** Starts the replay. `shown` is called with a frame's messages whenever that frame is displayed. */
  constructor(story, self, shown) {
    this.id = story.id;
    this.frames = frames(story, self);
    this.#shown = shown;
    this.#show();
  }

  frame() {
    return this.frames[this.at];
  }

  /** Returns the members as of the current frame. Those whose state first changes in a later frame count as alive. */
  members(everyone) {
    const { states } = this.frame();
    const all = new Map();
    const later = new Set(this.frames.flatMap((f) => [...f.states.keys()]));
    everyone.forEach((m, n) => all.set(n, { ...m, suspicion: undefined, s: states.get(n) ?? (later.has(n) ? 'ALIVE' : m.s) }));
    return all;
  }

  step(by) {
    this.playing = false;
    this.#go(this.at + by);
  }

  toggle() {
    this.playing = !this.playing;
    this.#go(this.playing && this.at === this.frames.length - 1 ? 0 : this.at);
  }

  #go(to) {
    this.at = Math.max(0, Math.min(this.frames.length - 1, to));
    this.#show();
  }

  #show() {
    clearTimeout(this.#timer);
    if (this.playing && this.at < this.frames.length - 1) this.#timer = setTimeout(() => this.#go(this.at + 1), FRAME_MS);
    else this.playing = false;
    this.#shown(this.frame().messages);
  }

  end() {
    clearTimeout(this.#timer);
  }
}
