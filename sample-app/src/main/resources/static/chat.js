/** A STOMP client with just enough of the protocol for a chat. A real application would use a library such as stomp.js. */
const RETRY_MS = 2000;
const REFRESH_MS = 2000;
const KEPT = 200;

const status = document.getElementById('status');
const text = document.getElementById('text');
const lines = document.getElementById('lines');
const button = document.querySelector('button');
let socket;
let refresh;

function send(command, headers, body = '') {
  const head = Object.entries(headers).map(([name, value]) => `${name}:${value}\n`).join('');
  socket.send(`${command}\n${head}\n${body}\0`);
}

function show(line) {
  const from = document.createElement('b');
  from.textContent = `${line.instance}: `;
  const row = document.createElement('p');
  row.append(from, line.text);
  lines.prepend(row);
  lines.children[KEPT]?.remove();
}

/** Asks who hears this tab. The answer changes as instances come and go. */
function ask() {
  if (socket.readyState === WebSocket.OPEN) send('SUBSCRIBE', { id: 'instance', destination: '/app/instance' });
}

function audience({ relays, others, deaf }) {
  const only = 'Only its browsers hear you, because';
  if (!relays) return `${only} memberlist.websocket.enabled is off on it`;
  if (others.length) return `Its browsers hear you, and those of ${others.join(', ')}`;
  return deaf.length ? `${only} memberlist.websocket.enabled is off on ${deaf.join(', ')}` : `${only} it reaches no other instance`;
}

function ready(instance) {
  document.title = `Chat on ${instance.name}`;
  const words = `Connected to ${instance.name}. ${audience(instance)}.`;
  if (status.textContent !== words) status.textContent = words;
  button.disabled = false;
  send('UNSUBSCRIBE', { id: 'instance' });
  refresh = setTimeout(ask, REFRESH_MS);
}

function receive(frame) {
  const gap = frame.indexOf('\n\n');
  const [command, ...headers] = frame.slice(0, gap).split('\n');
  if (command === 'CONNECTED') {
    send('SUBSCRIBE', { id: 'chat', destination: '/topic/chat' });
    ask();
  } else if (command === 'MESSAGE') {
    const body = JSON.parse(frame.slice(gap + 2, -1));
    if (headers.includes('subscription:chat')) show(body);
    else ready(body);
  }
}

function connect() {
  socket = new WebSocket(new URL('stomp', location.href).href.replace(/^http/, 'ws'));
  socket.onopen = () => send('CONNECT', { 'accept-version': '1.2', host: location.hostname });
  socket.onmessage = (event) => receive(event.data);
  socket.onclose = () => {
    status.textContent = 'Not connected. Trying again…';
    button.disabled = true;
    clearTimeout(refresh);
    setTimeout(connect, RETRY_MS);
  };
}

document.querySelector('form').addEventListener('submit', (event) => {
  event.preventDefault();
  if (text.value.trim()) send('SEND', { destination: '/app/chat', 'content-type': 'text/plain;charset=UTF-8' }, text.value);
  text.value = '';
});
connect();
