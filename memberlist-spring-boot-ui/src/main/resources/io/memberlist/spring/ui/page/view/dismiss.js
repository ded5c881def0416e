/** Lets an operator dismiss the missing members, or says how to. */
import { html, nothing } from '../lib/lit-html/lit-html.js';
import { repeat } from '../lib/lit-html/directives/repeat.js';
import { safe } from '../icons.js';

/**
 * Calls the actuator's endpoint, whose protection therefore applies. The second click of a double click is ignored,
 * because the next member's button may have moved under the pointer.
 */
async function dismiss(event, name, ui) {
  if (event.detail > 1) return;
  let why = null;
  try {
    const { base, headers } = ui.dismissal();
    const answer = await fetch(`${base}/members?${new URLSearchParams({ name })}`, { method: 'DELETE', headers, redirect: 'manual' });
    if (!answer.ok) why = (await answer.json().catch(() => ({}))).error ?? (answer.status ? `Status ${answer.status}` : 'It needs a login');
  } catch {
    why = 'The application is not responding';
  }
  ui.setRefusal(name, why);
}

function request(name, state) {
  return html`<span class="mono">DELETE ${state.hello.endpoint ?? '/actuator/memberlist'}/members?name=${encodeURIComponent(name)}</span>`;
}

export function dismissal(state, ui) {
  // A replaced member counts too, because the node still waits for it.
  const names = [...state.recorded.values()].filter((m) => m.s === 'DEAD').map((m) => m.n);
  // A refusal ends with its member's absence, and with the connection: the application that returns may accept.
  ui.refusals.forEach((why, name) => { if (!why || !names.includes(name) || state.connection === 'lost') ui.refusals.delete(name); });
  // The application's node takes the dismissal, so only its view offers one.
  if (!names.length || state.view !== state.hello.self) return nothing;
  if (!ui.dismissal()) {
    return html`<p id="dismiss" class="soft">If a missing member is gone for good, dismiss it with ${request(names[0], state)}.
      The endpoint must be exposed, with <span class="mono">management.endpoint.memberlist.access=unrestricted</span>.</p>`;
  }
  return html`<div id="dismiss"><span class="soft">Gone for good? Then all instances can stop waiting:</span>
    ${repeat(names.slice(0, ui.rows), (name) => name, (name) => html`<button type="button" @click=${(e) => dismiss(e, name, ui)}>Dismiss ${safe(name)}</button>`)}
    <div role="status">${[...ui.refusals].map(([name, why]) => html`<p>The endpoint has not dismissed it (${safe(why)}). Send ${request(name, state)} yourself.</p>`)}</div></div>`;
}
