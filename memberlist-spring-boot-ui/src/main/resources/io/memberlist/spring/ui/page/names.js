/** Sorts and shortens member names for display. */

const collator = new Intl.Collator('en', { numeric: true });
const PARTS = /[-._:/]/;

/** `distinct` leaves names unchanged if none is longer than this. */
const SHORT = 14;

/** Compares names so that demo-2 comes before demo-10. */
export function natural(a, b) {
  return collator.compare(a, b) || (a < b ? -1 : Number(a > b));
}

/** Returns the length of the names' common prefix, up to its last separator. */
function shared(names) {
  const first = names[0];
  let n = 0;
  while (n < first.length && names.every((name) => name[n] === first[n])) n += 1;
  while (n > 0 && !PARTS.test(first[n - 1])) n -= 1;
  return n;
}

function reversed(text) {
  return [...text].reverse().join('');
}

/**
 * Returns a function that strips the prefix and suffix common to all `names`, cutting only at separators. If all names
 * are short, it strips nothing.
 */
export function distinct(names) {
  if (names.length < 2 || names.every((name) => name.length <= SHORT)) return (name) => name;
  const begin = shared(names);
  const end = shared(names.map((name) => reversed(name.slice(begin))));
  return (name) => name.slice(begin, name.length - end) || name;
}

/** Removes the domain from a host name, or the hash from a pod name. */
export function brief(name) {
  return name.replace(/(?<=[a-z].*)\.[a-z][a-z\d.-]*$/i, '').replace(/-[a-z\d]{8,10}-(?=[a-z\d]{5}$)/, '…');
}

/** Shortens a name to `most` characters. Keeps both ends, where names usually differ. */
export function fitted(name, most) {
  const c = [...name];
  if (c.length <= most) return name;
  const end = Math.floor((most - 1) / 2);
  return `${c.slice(0, most - 1 - end).join('')}…${c.slice(c.length - end).join('')}`;
}

/** Shortens a sentence to `most` characters, after a whole word if there is one. */
export function clipped(text, most) {
  if (text.length <= most) return text;
  const end = text.lastIndexOf(' ', most - 2);
  return end > 0 ? `${text.slice(0, end).replace(/[,:;]$/, '')} …` : fitted(text, most);
}
