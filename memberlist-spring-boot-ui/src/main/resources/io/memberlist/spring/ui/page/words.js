/** Pure functions that turn the state into the page's headlines, labels and other text. */
import { natural } from './names.js';

export const STATES = {
  ALIVE: { tone: 'alive', word: 'Alive', order: 3 },
  SUSPECT: { tone: 'suspect', word: 'Suspected', order: 1 },
  DEAD: { tone: 'dead', word: 'Missing', order: 0 },
  LEFT: { tone: 'left', word: 'Left', order: 2 },
};

/** Severity levels, worst first. */
export const TONES = ['dead', 'suspect', 'info', 'alive'];

const LATELY_MS = 60_000;
const TOGETHER_MS = 1000;
/** Members that are lost to one cause are all missing within this time. */
const ONE_CAUSE_MS = 10_000;
const NOTICE_MS = 15_000;
const NAMED = 3;
const DAY_MS = 86_400_000;

export function plural(n, word) {
  return `${n.toLocaleString('en')} ${word}${n === 1 ? '' : 's'}`;
}

export function seconds(ms) {
  if (ms < 1000) {
    return `${(ms / 1000).toFixed(2)} s`;
  }
  return ms < 10_000 ? `${(ms / 1000).toFixed(1)} s` : `${Math.round(ms / 1000)} s`;
}

export function age(ms) {
  const s = Math.max(0, Math.round(ms / 1000));
  if (s < 90) return `${s} s`;
  if (s < 90 * 60) return `${Math.round(s / 60)} min`;
  if (s < 36 * 3600) return `${Math.round(s / 3600)} h`;
  return `${Math.round(s / 86_400)} d`;
}

const pad = (n, w = 2) => String(n).padStart(w, '0');

export function clock(t, millis = false) {
  const d = new Date(t);
  const text = `${pad(d.getHours())}:${pad(d.getMinutes())}:${pad(d.getSeconds())}`;
  return millis ? `${text}.${pad(d.getMilliseconds(), 3)}` : text;
}

/** Formats a time as hours and minutes, with the date unless it is today. */
export function since(t, now) {
  const d = new Date(t);
  const time = `${pad(d.getHours())}:${pad(d.getMinutes())}`;
  const today = Math.abs(now - t) < DAY_MS && d.getDate() === new Date(now).getDate();
  return today ? time : `${d.toLocaleDateString('en-GB', { day: 'numeric', month: 'short' })}, ${time}`;
}

export function counts(members) {
  const n = { ALIVE: 0, SUSPECT: 0, DEAD: 0, LEFT: 0 };
  members.forEach((m) => { n[m.s] = (n[m.s] ?? 0) + 1; });
  return n;
}

/** Joins names as "a and b", "a, b and c" or "a, b and 4 others". */
export function list(names) {
  const shown = names.length > NAMED ? [...names.slice(0, NAMED - 1), `${names.length - NAMED + 1} others`] : names;
  return shown.length < 2 ? shown.join('') : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

function decision(member, now) {
  const left = member.suspicion ? Math.max(0, member.suspicion.deadline - now) : 0;
  return member.suspicion ? `decision in ${seconds(left)}` : 'decision soon';
}

/** Returns the members that could not reach `name` in its latest incident. */
function accusers(state, name) {
  const story = (state.stories ?? []).find((s) => s.members?.[name]);
  const by = (story?.steps ?? []).filter((s) => s.n === name || s.also?.includes(name)).flatMap((s) => (s.k === 'suspected' ? s.by : s.k === 'confirmed' ? [s.by] : []));
  return [...new Set(by)];
}

function suspected(suspects, missing, state, now) {
  const also = missing.length ? ` Also missing: ${list(missing.map((m) => m.n))}.` : '';
  if (suspects.length > 1) {
    return {
      tone: 'suspect',
      text: `${suspects.length} of ${state.everyone.size} members are suspected: ${list(suspects.map((m) => m.n))}`,
      reason: `They are not answering, and have a few seconds left.${also}`,
      key: `suspects ${suspects.length}`,
      about: [...suspects, ...missing].map((m) => m.n),
    };
  }
  const [member] = suspects;
  const by = member.suspicion?.accusers ?? [];
  return {
    tone: 'suspect',
    text: `${member.n} does not answer – ${decision(member, now)}`,
    reason: `${by.length ? `${list(by)} could not reach it. ` : ''}Unless it answers in time, it counts as missing.${also}`,
    key: `suspect ${member.n}`,
    about: [member, ...missing].map((m) => m.n),
  };
}

/** Says since when members are missing, given oldest first. They share one time only if they failed together. */
function missingSince(missing, now) {
  const when = (m) => `since ${since(m.c, now)} (${age(now - m.c)})`;
  const [first, ...later] = missing;
  const many = missing.length > NAMED;
  const who = many ? `${missing.length} members` : list(missing.map((m) => m.n));
  if (missing.at(-1).c - first.c < TOGETHER_MS) return `${who} missing ${when(first)}`;
  if (many) return `${who} missing, the first ${when(first)}, the last ${when(missing.at(-1))}`;
  return [`${first.n} missing ${when(first)}`, ...later.map((m) => `${m.n} ${when(m)}`)].join(', ');
}

function gone(missing, here, state, now) {
  const first = missing[0];
  const names = missing.map((m) => m.n);
  const text = `${here} of ${here + missing.length} here. ${missingSince(missing, now)}`;
  const by = accusers(state, first.n).filter((name) => name !== first.n);
  const reached = `can ${first.a} be reached from here, by UDP and TCP?`;
  const atOnce = missing.length > 1 && missing.at(-1).c - first.c < ONE_CAUSE_MS;
  const it = missing.length > 1 ? first.n : 'it';
  let reason;
  if (atOnce && missing.length >= (here + missing.length) * 0.3) {
    reason = `They went missing together: they have all stopped, or the network to them is down. Next: ${reached}`;
  } else {
    const says = first.accordingTo ? `${first.accordingTo} saw ${it} fail. ` : by.length ? `${list(by)} could not reach ${it}. ` : '';
    reason = `${says}Next: is the process running, and ${reached}`;
  }
  return { tone: 'dead', text, reason, key: `missing ${names.join(' ')}`, about: names };
}

function apart(state, now) {
  const [one, ...others] = state.groups;
  const started = state.stories?.find((s) => s.cut)?.steps[0].t;
  const side = state.groups.find((group) => group.includes(state.view)) ?? one;
  const missed = state.groups.flat().some((name) => !side.includes(name) && state.everyone.has(name));
  const belief = missed ? 'Each side reports the other as missing' : 'This side knows nothing of the other';
  return {
    tone: 'dead',
    text: `${others.length === 1 ? 'Two' : state.groups.length} groups do not see each other${started ? ` since ${since(started, now)} (${age(now - started)})` : ''}`,
    reason: `${list(one)} | ${others.map(list).join(' | ')}. ${belief}. They reconnect once the network is back.`,
    key: `groups ${state.groups.length}`,
    about: [...state.groups.flat(), ...[...state.everyone.values()].filter((m) => m.s === 'DEAD').map((m) => m.n)],
  };
}

function restless(state) {
  const [name, times] = Object.entries(state.restless ?? {}).sort((a, b) => b[1] - a[1])[0] ?? [];
  return name && state.everyone.get(name)?.s !== 'DEAD' ? {
    tone: 'suspect',
    text: `${name} comes and goes: suspected ${times} times in a minute`,
    reason: 'It answers, but often too late. Next: check its CPU, garbage collection and network.',
    key: `restless ${name}`,
  } : null;
}

function alone(state, now) {
  const join = state.join ?? { seeds: [], failures: {} };
  const own = [...state.everyone.values()].find((m) => m.s !== 'LEFT');
  const invitation = own ? `Other nodes can join with memberlist.join.seeds=${own.a}` : '';
  // The incidents remember those who have gone for longer than the member list does.
  if (state.everyone.size > 1 || state.stories?.some((s) => Object.keys(s.members ?? {}).length)) {
    return { tone: 'info', text: 'Alone – all other members have gone', reason: `They have left, or are no longer expected. ${invitation}`, key: 'deserted' };
  }
  if (join.seeds?.length && !join.joined) {
    const reasons = Object.entries(join.failures ?? {}).map(([seed, why]) => `${seed}: ${why}`);
    const next = join.nextAttempt ? ` Next attempt in ${seconds(Math.max(0, join.nextAttempt - now))}.` : '';
    return {
      tone: 'suspect',
      text: `Alone so far – ${join.refused ? 'a seed has answered, but the join failed' : 'no seed has answered'}`,
      reason: `${reasons.join('; ') || `trying ${join.seeds.join(', ')}`}.${next}`,
      key: 'alone',
      about: [own?.n],
    };
  }
  return { tone: 'info', text: 'Alone – nobody has joined yet', reason: invitation, key: 'alone' };
}

/**
 * Returns the headline about membership, which names the most urgent trouble, if any. Screen readers announce it when
 * the result's `key` changes. The result's `about` lists the members whose absence needs no further report.
 */
function membership(state, now) {
  const members = [...state.everyone.values()];
  const n = counts(members);
  const here = n.ALIVE + n.SUSPECT;
  if (state.status === 'STOPPED') {
    return { tone: 'info', text: 'This node is stopped', reason: 'This is its last known view.', key: 'stopped' };
  }
  if (state.status === 'LEFT') {
    return { tone: 'left', text: 'This node has left the cluster', reason: 'It still answers until it is shut down.', key: 'left' };
  }
  if ((state.groups?.length ?? 1) > 1) {
    return apart(state, now);
  }
  if (here <= 1 && n.DEAD === 0) {
    return alone(state, now);
  }
  const suspects = members.filter((m) => m.s === 'SUSPECT');
  const missing = members.filter((m) => m.s === 'DEAD').sort((a, b) => a.c - b.c || natural(a.n, b.n));
  const fresh = missing.some((m) => now - m.c < LATELY_MS);
  const many = missing.length > 1 && missing.length >= members.length * 0.3;
  const comesAndGoes = restless(state);
  if (missing.length && (many || (!suspects.length && (fresh || !comesAndGoes)))) {
    return gone(missing, here, state, now);
  }
  if (comesAndGoes && suspects.every((m) => state.restless[m.n])) {
    return comesAndGoes;
  }
  if (suspects.length) {
    return suspected(suspects, missing, state, now);
  }
  if (state.healthScore >= 2) {
    return {
      tone: 'suspect',
      text: 'This node is slow, so it gives others more time',
      reason: 'Its own pings came back late or not at all. Next: check its CPU, garbage collection and network.',
      key: 'slow',
    };
  }
  return { tone: 'alive', text: `${plural(here, 'member')}, all healthy`, reason: 'Every member answers.', key: `healthy ${here}` };
}

/** Maps the server's problem codes to [severity, noun, description]. Any other code is shown as a warning. */
const PROBLEMS = new Map([
  ['INSTANCE_FAILED', ['dead', 'instance', 'failed']], ['MEMBER_FAILED', ['dead', 'member', 'failed']], ['INSTANCE_DOWN', ['dead', 'instance', 'down']],
  ['JOB_FAILED', ['dead', 'job', 'failed']], ['JOB_LOST', ['dead', 'run', 'lost']], ['JOB_LATE', ['dead', 'job', 'late']],
  ['FALLING_BEHIND', ['suspect', 'instance', 'behind']], ['NO_REPORT', ['suspect', 'instance', 'without a report']],
]);

/** Problem codes that only say that a member is absent, which the membership headline may already report. */
const ABSENCES = ['INSTANCE_FAILED', 'MEMBER_FAILED', 'NO_REPORT', 'NOT_JOINED'];

export function problemTone(problems) {
  return problems.some((p) => PROBLEMS.get(p.code)?.[0] === 'dead') ? 'dead' : 'suspect';
}

export function problemsOf(state, name) {
  return (state.overview?.problems ?? []).filter((p) => p.instance === name);
}

/** Returns a short label for a member's first problem, such as "job failed". */
export function problemLabel([problem]) {
  const [, what, how = 'has a problem'] = PROBLEMS.get(problem.code) ?? [];
  return problem.jobs ? `${what} ${how}` : how;
}

/** Summarises problems as "1 job failed, 2 instances behind". One problem may cover several jobs. */
function problemKinds(problems) {
  const parts = [...PROBLEMS].flatMap(([code, [, what, how]]) => {
    const some = problems.filter((p) => p.code === code);
    return some.length ? [`${plural(some.flatMap((p) => p.jobs ?? [p]).length, what)} ${how}`] : [];
  });
  const others = problems.filter((p) => !PROBLEMS.has(p.code)).length;
  return [...parts, ...(others ? [plural(others, 'warning')] : [])].join(', ');
}

/** Says which replaced members hold up a change of keys. The node waits for every missing member, replaced or not. */
function keysWait(state) {
  const names = state.keys ? state.replaced.map((one) => one.name) : [];
  if (!names.length) return '';
  const [have, them] = names.length > 1 ? ['have', 'them'] : ['has', 'it'];
  return `${list(names)} failed and ${have} been replaced; the key cannot be changed until you dismiss ${them}.`;
}

/** Returns notes that do not count as problems, such as differing versions or instances that cannot be queried. */
function remarks(state) {
  const view = state.overview;
  const unasked = view.instances.filter((one) => one.answer === 'TOO_OLD').length;
  return [
    keysWait(state),
    differ(view.instances, 'version') || differ(view.instances, 'library') ? 'Versions differ.' : '',
    view.settings.length ? `${plural(view.settings.length, 'setting')} ${view.settings.length === 1 ? 'differs' : 'differ'}.` : '',
    unasked ? `${plural(unasked, 'instance')} cannot be asked.` : '',
    view.notice ? 'Jobs and events are known of this instance only.' : '',
  ].filter(Boolean).join(' ');
}

/**
 * Returns the headline. Membership trouble takes priority over the problems that the server reports. The headline is
 * green only if there is neither. The result's `more` is the ID of the page section with details.
 */
export function verdict(state, now) {
  const members = membership(state, now);
  const view = state.overview;
  if (!view) return members;
  if (!view.instances) {
    // Don't report a missing member while the instances' reports are pending: they may show that it was replaced.
    const undecided = members.tone === 'alive' || (view.pending && members.key.startsWith('missing '));
    const here = plural([...state.everyone.values()].filter((m) => m.s === 'ALIVE').length, 'member');
    return undecided ? { tone: 'info', text: here, reason: view.notice ?? 'Asking the instances about their jobs and events…', key: 'asking' } : members;
  }
  const { problems } = view;
  if (problems.every((p) => ABSENCES.includes(p.code) && members.about?.includes(p.instance))) {
    const more = members.tone === 'alive' ? remarks(state) : keysWait(state);
    const where = keysWait(state) ? 'dismiss' : view.settings.length ? 'settings' : 'members';
    return more ? { ...members, reason: `${members.reason} ${more}`, more: where } : members;
  }
  const counted = `${plural(problems.length, 'problem')}: ${problemKinds(problems)}`;
  const tone = problemTone(problems);
  const more = problems.every((p) => p.jobs) ? 'jobs' : 'members';
  if (members.tone === 'dead' || members.tone === 'suspect' || members.key === 'stopped' || members.key === 'left') {
    return { ...members, tone: tone === 'dead' ? tone : members.tone, reason: `${members.reason} In all, ${counted}.`, more };
  }
  const told = problems.slice(0, 2).map((p) => `${p.text.split('. ')[0].replace(/\.$/, '')}.`);
  return { tone, text: counted, reason: [...told, remarks(state)].join(' '), key: counted, more };
}

/** Classes that do not run from a jar have no version, and report this instead. */
const NO_VERSION = 'development';

/** Returns the instances that know their version of a kind. One that is unknown differs from none. */
function knowing(instances, field) {
  return instances.filter((one) => one[field] !== undefined && one[field] !== NO_VERSION);
}

function differ(instances, field) {
  return new Set(knowing(instances, field).map((one) => one[field])).size > 1;
}

/** Returns a one-line summary of the instances' versions. */
export function versions(instances) {
  const answered = instances.filter((one) => one.answer === 'ANSWERED');
  const where = (field) => [...new Set(knowing(answered, field).map((one) => one[field]))]
    .map((version) => `${version} on ${list(answered.filter((one) => one[field] === version).map((one) => one.name))}`).join('; ');
  const unbuilt = answered.filter((one) => one.version === undefined).map((one) => one.name);
  const old = instances.filter((one) => one.answer === 'TOO_OLD').map((one) => one.name);
  return [
    differ(answered, 'version') ? `Application versions differ: ${where('version')}.` : '',
    differ(answered, 'library') ? `Memberlist versions differ: ${where('library')}.` : '',
    old.length ? `No overview comes from ${list(old)}.` : '',
    unbuilt.length ? `The application’s version needs Spring Boot’s build information${unbuilt.length < answered.length ? `, which is missing on ${list(unbuilt)}` : ''}.` : '',
  ].filter(Boolean).join(' ') || (answered.length > 1 ? 'All that answered run the same version.' : '');
}

const WITHOUT_REPORT = {
  SILENT: ['suspect', 'No answer', 'It has not answered in time.'],
  TOO_OLD: ['info', 'Gives no overview', 'It does not answer this query.'],
  UNREADABLE: ['suspect', 'Unreadable answer', 'Its log may say why.'],
};

/** Returns [severity, label, explanation] for a member's table row. `one` is the member's report, if any. */
export function memberState(m, one, problems) {
  const { tone, word } = STATES[m.s] ?? { tone: 'left', word: m.s };
  if (m.s !== 'ALIVE') return [tone, word, ''];
  const note = WITHOUT_REPORT[one?.answer]?.[2] ?? (one?.truncated ? 'Its report is too large, so some jobs or caches are left out.' : '');
  if (problems.some((p) => p.code === 'INSTANCE_DOWN')) return ['dead', 'Down', note];
  if (problems.length && !problems.every((p) => p.code === 'NO_REPORT')) {
    return [problemTone(problems), problems.some((p) => p.code === 'FALLING_BEHIND') ? 'Behind' : 'Has problems', note];
  }
  return WITHOUT_REPORT[one?.answer] ?? [tone, word, note];
}

const JOB_PROBLEMS = { JOB_LATE: 'Late', JOB_LOST: 'Lost', JOB_FAILED: 'Failed' };

/** Returns [severity, label] for a job's table row. */
export function jobState(job, problems) {
  const words = problems.filter((p) => p.jobs?.includes(job.name)).map((p) => JOB_PROBLEMS[p.code]);
  if (words.length) return ['dead', words.join(', ')];
  if (job.removed) return ['left', 'Removed'];
  if (job.runningSince) return ['info', 'Running'];
  if (job.waitingSince) return ['info', 'Waiting'];
  if (!job.lastRun) return ['info', 'No run yet'];
  return job.lastRun.outcome === 'SUCCESS' ? ['alive', 'Succeeded'] : ['left', 'Failed long ago'];
}

export function took(ms) {
  return ms < 90_000 ? seconds(ms) : age(ms);
}

function moment(t, now) {
  return `${since(t, now)}:${pad(new Date(t).getSeconds())}`;
}

/** Formats a past ISO timestamp as local time, with its age. */
export function ago(time, now) {
  const t = Date.parse(time);
  return `${moment(t, now)} (${age(now - t)} ago)`;
}

/** Formats an ISO timestamp as local time, with the time remaining or "due". */
export function ahead(time, now) {
  const t = Date.parse(time);
  return `${moment(t, now)} (${t > now ? `in ${age(t - now)}` : 'due'})`;
}

/** Returns the browser tab's icon name and title. */
export function title(state) {
  const n = counts([...state.everyone.values()]);
  const app = state.hello?.application ?? '';
  if (n.DEAD && !state.overview?.pending) return ['dead', `✕ ${n.DEAD} missing – ${app}`];
  if (n.SUSPECT) return ['suspect', `⚠ ${n.SUSPECT} suspected – ${app}`];
  const problems = state.overview?.problems ?? [];
  if (problems.length) return [problemTone(problems), `⚠ ${plural(problems.length, 'problem')} – ${app}`];
  return ['alive', `${plural(n.ALIVE, 'member')} – ${app}`];
}

function asked(s) {
  const via = s.via ?? [];
  if (!via.length) return s.tcp ? 'there is nobody else to ask' : '';
  const tcp = s.tcp ? ', and tried TCP' : '';
  const nacks = s.nacks ? `; ${s.nacks} of ${via.length} got no answer either` : '';
  return `asked ${list(via)}${tcp}${nacks}`;
}

/** Returns the sentence with message counts that is shown while the animation is off. */
export function lastSecond(rates) {
  if (!rates) return 'Counting messages…';
  const parts = [[rates.ping, 'ping or answer', 'pings and answers'], [rates.gossip, 'gossip message'], [rates.sync, 'member list sync'], [rates.user, 'application message']];
  return `In the last second: ${parts.filter(([n], i) => n || i < 2).map(([n, word, many]) => (many && n !== 1 ? `${n} ${many}` : plural(n, word))).join(', ')}.`;
}

/** Returns [severity, sentence, reason] for a step of an incident. */
export function step(s, several = false) {
  const who = list([s.n, ...(s.also ?? [])].filter(Boolean));
  const is = s.also?.length ? 'are' : 'is';
  const about = several ? ` ${who}` : '';
  switch (s.k) {
    case 'control': return ['info', `You ${s.text}`, ''];
    case 'ping-unanswered': return ['suspect', `${s.n} did not answer a ping`, `${s.by} waited ${s.ms} ms`];
    case 'asked-others': return ['suspect', s.via?.length ? `Others tried${about}` : `Tried TCP${about}`, asked(s)];
    case 'suspected': return ['suspect', `${who} ${is} suspected`, `by ${list(s.by ?? []) || 'another member'}${s.ms ? `; it has ${seconds(s.ms)} to answer` : ''}`];
    case 'confirmed': return ['suspect', `${s.by} could not reach ${several ? who : 'it'} either`, `so it has less time: ${seconds(s.to)} instead of ${seconds(s.from)}`];
    case 'refuted': return ['alive', `${who} answered`, 'it heard that it is suspected, and told everybody that it is alive'];
    case 'failed': return ['dead', `${who} ${is} missing`, 'no answer came in time: declared failed'];
    case 'left': return ['left', `${who} left`, 'it said goodbye, so nobody had to suspect it'];
    case 'returned': return ['alive', `${who} ${is} back`, ''];
    case 'everybody-knows': return ['alive', 'Everybody knows', `${s.last} heard last, ${seconds(s.ms)} after the first`];
    case 'dismissed': return ['info', `${who} ${is} no longer expected`, 'it was dismissed, or has been missing for too long'];
    default: return ['info', s.k, ''];
  }
}

/** Summarises an incident in one line: its start, members and outcome. */
export function incident(story, now, { replaced = [], view } = {}) {
  const names = Object.keys(story.members ?? {}).sort(natural);
  const fates = Object.entries(story.members ?? {}).map(([name, fate]) => (fate === 'MISSING' && replaced.some((one) => one.name === name) ? 'REPLACED' : fate));
  const first = story.steps[0]?.t ?? now;
  const last = story.steps.at(-1)?.t ?? now;
  const who = names.length > NAMED ? `${names.length} members` : list(names.length ? names : [story.n ?? 'network']);
  const count = (fate) => fates.filter((f) => f === fate).length;
  let end = now - last < NOTICE_MS ? 'not noticed yet' : 'passed unnoticed';
  // A cut is one even if no member is lost to it, and a member does not watch itself.
  if (story.cut) end = story.healed ? `cut for ${took(story.healed - first)}` : 'cut';
  else if (view && story.n === view) end = 'paused';
  if (count('MISSING')) end = count('MISSING') === names.length ? 'missing' : `${count('MISSING')} missing`;
  else if (count('SUSPECT')) end = 'suspected';
  else if (count('REPLACED')) end = 'replaced';
  else if (count('LEFT')) end = 'left';
  else if (count('DISMISSED')) end = 'no longer expected';
  else if (count('BACK')) end = `back after ${seconds(last - first)}`;
  return `${since(first, now)} ${who}: ${end}`;
}

/**
 * Returns the incident that is news: the last one to begin, to get a command, or to have a member return. While a
 * member is missing, those who merely leave do not count, or a rolling restart would hide the failure.
 */
export function latestIncident(stories) {
  const routine = (story) => story.steps[0].k === 'left';
  const candidates = stories.some((story) => story.open) ? stories.filter((story) => story.open || !routine(story)) : stories;
  const time = (story) => story.steps.findLast((s, i) => i === 0 || s.k === 'control' || s.k === 'returned').t;
  return candidates.reduce((latest, story) => (time(story) > time(latest) ? story : latest), candidates[0]);
}

/** Plural wording for timeline entries about several members. */
const KINDS_OF_MANY = {
  failed: 'are missing', updated: 'changed their tags', suspected: 'are suspected', refuted: 'answered after all', conflict: 'have name conflicts', reaped: 'were removed from the list',
};

const KINDS = {
  joined: ['alive', 'joined'], left: ['left', 'left'], failed: ['dead', 'is missing'],
  updated: ['info', 'changed its tags'], suspected: ['suspect', 'is suspected'], refuted: ['alive', 'answered after all'],
  conflict: ['dead', 'has a name conflict'], reaped: ['info', 'was removed from the list'], started: ['alive', 'started'],
  stopped: ['info', 'stopped'], 'join-failed': ['suspect', 'could not join'], 'joined-cluster': ['alive', 'joined a cluster'],
  shards: ['info', 'shards'], job: ['info', 'job'], event: ['info', 'event'], key: ['info', 'key'], control: ['info', 'command'], restarted: ['info', 'The application was restarted'],
};

/** Labels for the timeline's filter. */
export const KIND_NAMES = {
  joined: 'joined', left: 'left', failed: 'missing', updated: 'tags', suspected: 'suspected', refuted: 'answered after all', conflict: 'name conflicts',
  reaped: 'removed from the list', started: 'started', stopped: 'stopped', 'join-failed': 'failed to join', 'joined-cluster': 'joined a cluster', event: 'events',
  shards: 'moved shards', job: 'the job', key: 'keys', control: 'your commands', restarted: 'restarts',
};

/** Returns [severity, subject, sentence] for a timeline entry. */
export function entry(e) {
  const [tone, words] = KINDS[e.k] ?? ['info', e.k];
  if (e.count) {
    return [tone, plural(e.count, 'member'), `${KINDS_OF_MANY[e.k] ?? words}: ${e.first} … ${e.last}`];
  }
  const by = e.by?.length ? ` (reported by ${e.by.join(', ')})` : '';
  if (e.k === 'control') {
    return [tone, 'You', e.text];
  }
  if (e.text) {
    return [tone, e.n ?? '', e.text];
  }
  return [tone, e.n ?? '', words + by];
}

/** Rewords a change from the server: "demo-1 failed" becomes "demo-1 is missing". */
export function change(what) {
  const at = what.lastIndexOf(' ');
  return `${what.slice(0, at)} ${KINDS[what.slice(at + 1)]?.[1] ?? what.slice(at + 1)}`;
}

/** Formats a member's health score, where 0 is best. */
export function healthy(score) {
  return score === undefined ? '–' : score === 0 ? 'ok' : `slow (${score})`;
}

export const kinds = Object.keys(KINDS);

/** Returns the screen reader label for a member in the picture. */
export function memberLabel(m, now, problems) {
  let text = `${m.n}, ${STATES[m.s]?.word.toLowerCase() ?? m.s}`;
  if (m.self) text += ', this node';
  if (problems.length) text += `, ${problemLabel(problems)}`;
  if (m.suspicion) text += `, ${plural(m.suspicion.accusers.length, 'accuser')}, ${decision(m, now)}`;
  return text;
}

/** Returns the legend text for the shard tiles; `tile` is any one of them. */
export function shardsShown(table, tile) {
  const all = plural(table.count, 'shard');
  if (!table.owners.length) return `${all}, without an owner`;
  if (!tile) return `${all}; the table of members lists their owners`;
  return tile.numbered ? `${all}, each beside its owner` : `${all}, counted beside their owners`;
}

export function shardsOwned(owner, most) {
  return owner.numbers && owner.count <= most ? owner.numbers.join(', ') : plural(owner.count, 'shard');
}

/** Control and bidirectional characters, which are shown as code points in untrusted text. */
const ODD = /[\u0000-\u001f\u007f-\u009f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069\ufeff]/u;

export function safeParts(text) {
  return [...text].map((c) => (ODD.test(c) || (c >= '\ud800' && c <= '\udfff' && c.length === 1)
    ? { odd: `U+${c.codePointAt(0).toString(16).toUpperCase().padStart(4, '0')}` }
    : { text: c }));
}
