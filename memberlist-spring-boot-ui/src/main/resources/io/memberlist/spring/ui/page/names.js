/** Names as people read them: in natural order, and shortened where there is no room. */

const collator = new Intl.Collator('en', { numeric: true });
const PARTS = /[-._:/]/;

/** Names that are this short tell members apart as they are. */
const SHORT = 14;

/** demo-2 comes before demo-10. */
export function natural(a, b) {
  return collator.compare(a, b) || (a < b ? -1 : Number(a > b));
}

/** How much all names begin with, up to the last separator in it. */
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

/** A function that cuts away what all these names share. */
export function distinct(names) {
  if (names.length < 2 || names.every((name) => name.length <= SHORT)) return (name) => name;
  const begin = shared(names);
  const end = shared(names.map((name) => reversed(name.slice(begin))));
  return (name) => name.slice(begin, name.length - end) || name;
}

/** A name without a host's domain, and without the hash in the middle of a pod's name. */
export function brief(name) {
  return name.replace(/(?<=[a-z].*)\.[a-z][a-z\d.-]*$/i, '').replace(/-[a-z\d]{8,10}-(?=[a-z\d]{5}$)/, '…');
}

/** What there is room for: both ends, since names mostly differ there. */
export function fitted(name, most) {
  const c = [...name];
  if (c.length <= most) return name;
  const end = Math.floor((most - 1) / 2);
  return `${c.slice(0, most - 1 - end).join('')}…${c.slice(c.length - end).join('')}`;
}
