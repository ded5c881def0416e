/** Adds the demo's controls to the live page, which loads this module if there are demo nodes. */
import { html, nothing, render } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { clock, entry, list, seconds } from '../words.js';

/**
 * The steps of the guided tour. `outcome` says what came of a step, once it is done. It reads only what the server
 * reports, so it does not matter who gave the command, or whether the page has been reloaded since.
 */
const TOUR = [
  {
    title: 'Kill a member', shows: 'and see the others take its job and shards.', label: 'Kill', command: 'kill', effect: 'killed',
    how: 'Nobody is notified. A ping goes unanswered, others try as well, and only then is the member suspected. If it does not speak up in time, it counts as missing, and its job and shards go to the others.',
    outcome(state) {
      const [command, known] = sequel(state, 'killed', 'everybody-knows');
      return known && `Everybody knew after ${seconds(known.t - command.t)} that ${command.n} is missing.`;
    },
  },
  {
    title: 'Pause one for 3 seconds', shows: 'and see it stay in the cluster.', label: 'Pause', command: 'pause', effect: 'paused',
    how: 'The suspicion reaches the suspect, too. It tells everybody that it is alive, so a short pause does not get it removed.',
    outcome(state) {
      const [command, answer] = sequel(state, 'paused', 'refuted');
      return answer && `${command.n} was suspected, but answered in time.`;
    },
  },
  {
    title: 'Cut the network in two', shows: 'and see what each side believes.', label: 'Cut', command: 'cut',
    how: 'Pings no longer get through, so each side reports the other as missing.',
    outcome(state, demo) {
      if (!demo.cut) return undefined;
      if (state.groups.length > 1) return `${state.groups.map(list).join(' | ')}: the sides no longer see each other.`;
      const stopped = (name) => ['killed', 'left'].includes(demo.nodes.find((n) => n.name === name)?.status);
      return demo.cut.some((side) => side.every(stopped)) && 'The network is cut, but nobody runs on the other side.';
    },
  },
  {
    title: 'Heal the network', shows: 'and see both sides reconnect.', label: 'Heal', command: 'heal',
    how: 'Nodes remember the members they have lost and keep trying to reach them. The first that answers brings both sides together.',
    outcome: (state, demo) => !demo.cut && state.groups.length === 1 && 'Both sides are together again.',
  },
  {
    title: 'Slow a member down', shows: 'and see it give others more time.', label: 'Slow down', command: 'slow', effect: 'slow',
    how: 'A slow member cannot tell whether others are silent or it is late itself. So it counts its own failures, and gives the others more time.',
    outcome(state, demo) {
      const slow = demo.nodes.find((n) => n.status === 'slow' && state.members.get(n.name)?.h >= 1);
      return slow && `${slow.name} has noticed that it is slow, and gives the others more time.`;
    },
  },
];

const KEY_BYTES = 32;
/** A refusal stays at least this long, because the page may learn of its cause only after the server. */
const REFUSAL_MS = 5000;
const ECHO_MS = 10_000;
const HEADERS = { 'Content-Type': 'application/json', 'X-Memberlist-Demo': '1' };
const KEY_ITEM = 'memberlist.demo.key.';

function euros(cents) {
  return `€${(cents / 100).toFixed(2)}`;
}

/** Returns a visitor's command and the step of a kind that followed it, or nothing if no incident has both. */
function sequel(state, verb, kind) {
  return state.stories.map(({ steps }) => {
    const command = steps.find((s) => s.k === 'control' && s.text.startsWith(verb));
    return [command, command && steps.find((s) => s.k === kind && s.t >= command.t)];
  }).find(([, step]) => step) ?? [];
}

export function start({ state, ui, changed, base }) {
  /** The messages beside the toolbar, by their subject. Each is shown for as long as its `holds` returns true. */
  const notes = new Map();
  let text = 'hello';
  let demo = { nodes: [], cut: null };
  let responding = true;
  /** The status expected from a pending command such as kill, by node name. It is shown until the server responds. */
  const commanded = new Map();
  /** The number of commands that the server has not yet answered. */
  let pending = 0;
  const tourItem = `memberlist.demo.tour.${state.hello.instance}`;
  /** The index of the tour's step, what came of the one before, and whether the visitor has closed the tour. */
  let progress = JSON.parse(sessionStorage.getItem(tourItem)) ?? { at: 0, outcome: '', closed: false };

  const find = (name) => demo.nodes.find((n) => n.name === name);
  const status = (name) => commanded.get(name) ?? find(name)?.status;
  const { runs } = ui;
  const isMember = (name) => ['ALIVE', 'SUSPECT'].includes(state.members.get(name)?.s);
  const lost = () => (state.connection === 'lost' ? 'not connected' : null);

  /** Returns whether a refusal names a member that is still suspected, missing, stopped or cut off. */
  function namesAnAbsentee(refusal) {
    const troubled = [...state.recorded.values()].filter((m) => ['SUSPECT', 'DEAD'].includes(m.s)).map((m) => m.n);
    const outside = demo.nodes.map((n) => n.name).filter((name) => !runs(name) || !isMember(name));
    return [...troubled, ...outside].some((name) => refusal.includes(`'${name}'`) || refusal.startsWith(`${name} `));
  }

  /**
   * Sends a command, and returns the response if it was carried out. The page shows `doing` meanwhile. A refusal is
   * not shown if `achieved` says that the command had nothing left to do.
   */
  async function call(method, path, body = {}, { doing, achieved } = {}) {
    const subject = `${method} ${path}`;
    // The visitor wants to see what comes of it, not an incident that was picked earlier.
    if (!ui.replay) ui.setStory(null);
    notes.delete('unavailable');
    notes.set(subject, { text: doing, holds: () => true });
    pending += 1;
    changed();
    const answer = await fetch(`${base}${path}`, {
      method, body: JSON.stringify(body), headers: HEADERS,
    }).catch(() => null);
    pending -= 1;
    await refresh();
    notes.delete(subject);
    const until = performance.now() + REFUSAL_MS;
    if (!answer) {
      notes.set('silence', { text: 'The application is not responding.', holds: () => !responding || performance.now() < until });
    } else if (!answer.ok && !achieved?.()) {
      const refusal = (await answer.json().catch(() => ({}))).error ?? `The command was refused with status ${answer.status}.`;
      notes.set(subject, { text: refusal, holds: () => namesAnAbsentee(refusal) || performance.now() < until });
    }
    changed();
    return answer?.ok ? answer : null;
  }

  async function refresh() {
    const answer = await fetch(base).then((response) => (response.ok ? response.json() : null)).catch(() => null);
    responding = Boolean(answer);
    // The answer may be older than a pending cut or heal, whose effect is already shown.
    if (answer) demo = pending ? { ...answer, cut: demo.cut } : answer;
    changed();
  }

  async function node(name, command, body, becomes) {
    if (becomes) commanded.set(name, becomes);
    await call('POST', `/nodes/${encodeURIComponent(name)}/${command}`, body, { achieved: () => find(name)?.status === becomes });
    if (commanded.get(name) === becomes) commanded.delete(name);
    changed();
  }

  /**
   * Sends a command whose outcome only the timeline tells. A narrow screen has no room for that beside the picture, so
   * a message repeats the latest entry of the outcome's kind.
   */
  async function echoed(kind, ...request) {
    const before = Math.max(0, ...state.log.map((e) => e.q));
    const { view } = state;
    if (!await call(...request)) return;
    const until = performance.now() + ECHO_MS;
    const latest = () => state.log.find((e) => e.q > before && e.k === kind) ?? state.log.find((e) => e.q > before && e.k === 'control');
    notes.set('echo', {
      get text() { return latest() ? entry(latest()).slice(1).join(' ').trim() : ''; },
      holds: () => ui.narrow && state.view === view && performance.now() < until,
    });
  }

  /** Returns the key in use, if this tab has made it. */
  const ownKey = () => sessionStorage.getItem(KEY_ITEM + demo.key);

  /** Returns the member whose tag a visitor can change. */
  const taggable = () => demo.nodes.findLast((n) => !n.protected && runs(n.name));

  /** Splits the node names into two halves, as the server does for a partition. */
  function halves() {
    const names = demo.nodes.map((n) => n.name);
    const half = Math.ceil(names.length / 2);
    return [names.slice(0, half), names.slice(half)];
  }

  const commands = {
    add: () => call('POST', '/nodes'),
    cut: () => { demo.cut = halves(); call('PUT', '/cut'); },
    heal: () => { demo.cut = null; call('DELETE', '/cut'); },
    key: async () => {
      // The browser makes the key, so that only this visitor learns it.
      const key = btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(KEY_BYTES))));
      const { fingerprint } = await (await call('POST', '/fingerprint', { key }))?.json() ?? {};
      if (!fingerprint) return;
      // The key is stored first, because the change goes on if the page is reloaded.
      sessionStorage.setItem(KEY_ITEM + fingerprint, key);
      call('POST', '/keys', { key }, { doing: 'Changing the key…' });
    },
    'old-key': () => echoed('key', 'DELETE', '/keys', {}, { doing: 'Removing the old key…' }),
    event: () => commands.send(state.hello.self),
    price: (name = state.hello.self) => node(name, 'price'),
    send: (name) => echoed('event', 'POST', '/events', { node: name, text }),
    kill: (name) => node(name, 'kill', undefined, 'killed'),
    leave: (name) => node(name, 'leave', undefined, 'left'),
    pause: (name) => node(name, 'pause', { for: '3s' }, 'paused'),
    slow: (name) => node(name, 'slow', { delay: '1500ms' }, 'slow'),
    resume: (name) => node(name, 'resume', undefined, 'running'),
    start: (name) => node(name, 'start', undefined, 'running'),
    tags: () => {
      const { name, tags } = taggable();
      echoed('updated', 'PUT', `/nodes/${encodeURIComponent(name)}/tags`, { ...tags, zone: { a: 'b', b: 'c', c: 'a' }[tags?.zone] ?? 'a' });
    },
  };

  /** Returns the items of a member's menu. */
  function actions(name) {
    const look = state.matrix?.names.includes(name) && name !== state.view && runs(name) ? [{ id: 'look', label: 'Look from here', run: () => ui.look(name) }] : [];
    const member = find(name);
    if (!member) return look;
    const item = (id, label, why = lost()) => ({ id, label, why, run: () => commands[id](name) });
    const uses = [item('send', 'Send an event'), item('price', 'Raise the price')];
    if (member.protected) return [item('kill', 'Kill', 'it serves this page'), ...uses, ...look];
    const living = [
      item('kill', 'Kill'), item('pause', 'Pause 3 s'), status(name) === 'slow' ? item('resume', 'Back to full speed') : item('slow', 'Slow down'),
      item('leave', 'Leave'), ...uses,
    ];
    return [...(runs(name) ? living : [item('start', 'Start again')]), ...look];
  }

  function closeMore() {
    const more = document.querySelector('.more-commands');
    if (more?.contains(document.activeElement)) more.firstElementChild.focus();
    more?.removeAttribute('open');
  }

  /** Runs a command of the toolbar, or says why not. The panel "More" closes, because it would cover the result. */
  function give(command, why, member) {
    closeMore();
    const reason = why();
    if (reason) notes.set('unavailable', { text: reason, holds: () => why() === reason });
    else commands[command](member);
    changed();
  }

  /**
   * Renders a button. `why` returns the reason why it is unavailable, if it is. Cut and heal share their place, so they
   * ignore the second click of a double click.
   */
  function button(command, label, why = lost, member = undefined) {
    return html`<button type="button" data-command=${command} aria-disabled=${why() ? 'true' : 'false'} title=${why() ?? nothing}
      @click=${(e) => { if (e.detail < 2 || !['cut', 'heal'].includes(command)) give(command, why, member); }}>${label}</button>`;
  }

  /** Renders the messages whose cause lasts, and the key in use if this tab has made it. */
  function messages() {
    notes.forEach((note, subject) => { if (!note.holds()) notes.delete(subject); });
    const key = ownKey();
    const option = `--memberlist.secret-key=${key}`;
    return html`<div id="notes" role="status">${[...notes.values()].filter((note) => note.text).map((note) => html`<p>${note.text}</p>`)}
      ${key ? html`<p id="key"><span>Start further processes with <span class="mono">${option}</span></span>
        <button type="button" aria-label="Copy the option with the key" @click=${() => ui.copy(option)}>Copy</button></p>` : nothing}</div>`;
  }

  function toolbar() {
    const price = button('price', 'Raise the price');
    const noText = () => (text.trim() ? lost() : 'the event needs a text');
    const keyUnknown = () => (ownKey() ? lost() : 'further processes would need the key in use, which this tab does not know: change the key here first');
    const unlisted = demo.nodes.map((n) => n.name).filter((name) => !runs(name) && !state.everyone.has(name));
    return html`<div class="toolbar" role="group" aria-label="Commands">
      ${button('add', 'Add a member')}${demo.cut ? button('heal', 'Heal the network') : button('cut', 'Cut the network')}
      ${ui.narrow ? nothing : price}
      <details class="more-commands"><summary>More</summary><div>${ui.narrow ? price : nothing}
        ${unlisted.map((name) => button('start', `Start ${name} again`, lost, name))}
        ${button('key', 'Change the key', () => (state.keys ? lost() : 'not encrypted: start with memberlist.secret-key'))}
        ${state.keys > 1 ? button('old-key', 'Remove the old key', keyUnknown) : nothing}
        ${button('tags', 'Change a tag', () => (taggable() ? lost() : 'no demo member is running'))}
        <form @submit=${(e) => { e.preventDefault(); give('event', noText); }}><label for="event-text">Event text</label>
          <input id="event-text" maxlength="200" .value=${text} @input=${(e) => { text = e.target.value; changed(); }}>${button('event', 'Send an event', noText)}</form>
        <a href="chat.html">Chat across instances</a></div></details></div>`;
  }

  /** Returns the target of the next tour step: a demo node that is running and shown as alive. */
  function example() {
    return demo.nodes.find((n) => !n.protected && status(n.name) === 'running' && state.members.get(n.name)?.s === 'ALIVE')?.name;
  }

  function advance(change) {
    progress = { ...progress, ...change };
    sessionStorage.setItem(tourItem, JSON.stringify(progress));
  }

  /** Passes the steps that are done. It waits for pending commands, whose effect is shown before it is real. */
  function followTour() {
    while (progress.at < TOUR.length && demo.nodes.length && !pending) {
      const outcome = TOUR[progress.at].outcome(state, demo);
      if (!outcome) return;
      advance({ at: progress.at + 1, outcome });
    }
  }

  function tourEnd() {
    return html`<div class="line"><h2 id="tour-head">That was the tour</h2><p class="soft">Every incident can be replayed below.</p>
      <button type="button" id="tour-close" @click=${() => { advance({ closed: true }); changed(); }}>Close</button></div>`;
  }

  function tourStep({ title, shows, label, command, effect, how }) {
    const name = example();
    // Disable the button while the step is under way, or a double click would hit two members.
    const underWay = effect ? demo.nodes.some((n) => status(n.name) === effect && isMember(n.name)) : (command === 'cut') === Boolean(demo.cut);
    // A step that needs a member offers to add one if none is left.
    const [action, words] = !effect ? [command, label] : name ? [command, `${label} ${name}`] : ['add', 'Add a member'];
    const possible = !underWay && !pending && demo.nodes.length > 0;
    return html`<div class="line"><p><b id="tour-head">${progress.at + 1}/${TOUR.length} ${title}</b><br><span class="soft">${shows}</span></p>
      <button type="button" id="tour-do" data-tour=${action} aria-disabled=${possible ? 'false' : 'true'}
        @click=${() => { if (possible) commands[action](name); }}>${underWay ? 'Watch…' : demo.nodes.length ? words : label}</button></div>
      <details class="soft"><summary>How it works</summary>${how}</details>`;
  }

  function tour() {
    return html`<p id="tour-outcome" role="status">${progress.outcome || nothing}</p>${progress.at < TOUR.length ? tourStep(TOUR[progress.at]) : tourEnd()}`;
  }

  /** Renders the cards for the scheduled job and the cached price. */
  function work() {
    const { prices, holders, runs: lastRuns } = state.work;
    return html`<section id="demo-job" class="card half" aria-labelledby="demo-job-head">
        <div class="head"><h2 id="demo-job-head">A job that runs once</h2><span class="soft">It is due every 2 s on all demo members. Kill the one that has it.</span></div>
        <p>${holders.length ? html`It is on <b>${holders.join(' and ')}</b>.` : 'Nobody has it just now.'}</p>
        <table><thead><tr><th scope="col">Member</th><th scope="col">Last run it knows</th><th scope="col">Ran on</th></tr></thead>
          <tbody>${lastRuns.map((run) => html`<tr><td>${run.n}</td><td><time>${clock(run.t)}</time></td><td>${run.on}</td></tr>`)}</tbody></table></section>
      <section id="demo-price" class="card half" aria-labelledby="demo-price-head">
        <div class="head"><h2 id="demo-price-head">A cache that stays fresh</h2><span class="soft">Each member reads the price from its own cache, four times a second.</span></div>
        <table><thead><tr><th scope="col">Member</th><th scope="col">Price</th><th scope="col">DB reads</th><th scope="col">Change</th></tr></thead>
          <tbody>${repeat(prices, (one) => one.n, (one) => html`<tr data-name=${one.n}><td>${one.n}</td><td class="price">${euros(one.cents)}</td><td>${one.reads}</td>
            <td><button type="button" aria-label="Raise the price on ${one.n}" @click=${() => commands.price(one.n)}>Raise</button></td></tr>`)}</tbody></table></section>`;
  }

  const workPlace = Object.assign(document.createElement('div'), { id: 'work' });
  document.getElementById('lists').before(workPlace);

  ui.truth = (name) => (status(name) === 'running' ? undefined : status(name));
  ui.remark = (name) => {
    const price = state.work?.prices.find((one) => one.n === name);
    if (!price || ui.plan.crowded) return undefined;
    return `${euros(price.cents)}${state.work.holders.includes(name) ? ' · has the job' : ''}`;
  };
  ui.cut = () => demo.cut;
  ui.dismissal = () => ({ base, headers: HEADERS });
  ui.actors.push(actions);
  ui.extras.push(() => {
    followTour();
    render([toolbar(), messages()], document.getElementById('controls'));
    render(state.work ? work() : nothing, workPlace);
    const place = document.getElementById('tour');
    place.hidden = progress.closed;
    render(place.hidden ? nothing : tour(), place);
  });
  for (const type of ['pointerdown', 'focusin']) {
    document.addEventListener(type, (event) => { if (!event.target.closest('.more-commands')) closeMore(); });
  }
  document.addEventListener('keydown', (event) => { if (event.key === 'Escape') closeMore(); });
  refresh();
  setInterval(() => { if (!document.hidden && state.connection !== 'lost') refresh(); }, 2000);
}
