// Elements and numbers. Text is always set as text, so what users store can never become markup.

const SVG = 'http://www.w3.org/2000/svg';

/** Makes a handler that returns a promise ignore its event until the promise has settled. */
function oneAtATime(handler) {
  let isBusy = false;
  return event => {
    if (isBusy) {
      event.preventDefault();
      return;
    }
    const result = handler(event);
    if (result instanceof Promise) {
      isBusy = true;
      result.finally(() => { isBusy = false; });
    }
  };
}

// The second click of a double click would hit whichever button the first one has moved under the pointer.
document.addEventListener('click', event => {
  if (event.detail > 1 && event.target.closest('button')) {
    event.preventDefault();
    event.stopPropagation();
  }
}, true);

function fill(element, properties, children) {
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (value === undefined || value === null || value === false) {
      continue;
    }
    if (name.startsWith('on')) {
      element.addEventListener(name.slice(2), ['onclick', 'onsubmit'].includes(name) ? oneAtATime(value) : value);
    } else if (name === 'style') {
      for (const [property, setting] of Object.entries(value)) {
        element.style.setProperty(property, setting);
      }
    } else if (name === 'value' || name === 'checked') {
      element[name] = value;
    } else {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  for (const child of children.flat(Infinity)) {
    if (child !== undefined && child !== null && child !== false) {
      element.append(child instanceof Node ? child : String(child));
    }
  }
  return element;
}

/** Creates an element: h('button', {class: 'main', onclick: save}, 'Save'). */
export function h(tag, properties, ...children) {
  return fill(document.createElement(tag), properties, children);
}

export function svg(tag, properties, ...children) {
  return fill(document.createElementNS(SVG, tag), properties, children);
}

export function show(parent, ...children) {
  parent.replaceChildren(...children.flat(Infinity).filter(child => child));
}

/** Like show, for content that is drawn again and again: open menus, the focus and the scroll positions stay. */
export function redraw(parent, ...children) {
  const identity = control => control.ariaLabel ?? control.textContent;
  const focused = parent.contains(document.activeElement) ? identity(document.activeElement) : undefined;
  const opened = [...parent.querySelectorAll('details[open] > summary')].map(identity);
  const positions = [...parent.querySelectorAll('.scroll')].map(area => [area.scrollLeft, area.scrollTop]);
  show(parent, children);
  parent.querySelectorAll('.scroll').forEach((area, i) => area.scrollTo(...positions[i] ?? [0, 0]));
  const menus = [...parent.querySelectorAll('summary')].filter(summary => opened.includes(identity(summary)));
  menus.forEach(summary => { summary.parentNode.open = true; });
  const same = [...parent.querySelectorAll('a, button, summary')].find(control => identity(control) === focused);
  (same ?? (focused === undefined ? undefined : menus[0]))?.focus({preventScroll: true});
}

// ---- numbers and names for people

export function number(value) {
  if (value >= 1e6) {
    return scaled(value, 1000, ['', 'k', 'M', 'G']);
  }
  return Math.round(value).toLocaleString('en');
}

/** Returns a count with its noun: 1 key, 2,000 keys. */
export function plural(count, one, many = `${one}s`) {
  return `${number(count)} ${Math.round(count) === 1 ? one : many}`;
}

export function bytes(value) {
  return value < 1024 ? `${Math.round(value)} B` : scaled(value, 1024, ['B', ' KB', ' MB', ' GB', ' TB']);
}

function scaled(value, base, units) {
  let unit = 0;
  while (value >= base && unit < units.length - 1) {
    value /= base;
    unit++;
  }
  return (value >= 100 || unit === 0 ? Math.round(value) : value.toFixed(1)) + units[unit];
}

export function percent(part) {
  return part > 0.995 && part < 1 ? `${(part * 100).toFixed(1)} %` : `${Math.round(part * 100)} %`;
}

export function micros(value) {
  const [amount, unit] = value < 1e3 ? [value, 'µs'] : value < 1e6 ? [value / 1e3, 'ms'] : [value / 1e6, 's'];
  return `${amount < 10 ? amount.toFixed(1) : Math.round(amount)} ${unit}`;
}

/** Returns a time of day in the browser's zone, with 24 hours in any locale: 14:05:09. */
export function clock(ms) {
  return new Date(ms).toLocaleTimeString('en-GB');
}

export function duration(seconds) {
  if (seconds < 1) {
    return `${Math.round(seconds * 1000)} ms`;
  }
  const steps = [[86400, 'd'], [3600, 'h'], [60, 'min'], [1, 's']];
  const at = steps.findIndex(([length]) => seconds >= length);
  const [length, unit] = steps[at];
  const whole = Math.floor(seconds / length);
  const rest = at < 3 && whole < 10 ? Math.floor((seconds % length) / steps[at + 1][0]) : 0;
  return `${whole} ${unit}${rest ? ` ${rest} ${steps[at + 1][1]}` : ''}`;
}

/** Returns the seconds of a typed time, such as 90, 1.5h or 10d. */
export function typedSeconds(typed) {
  const [, amount, unit] = /^(\d+(?:\.\d+)?) ?(s|m|min|h|d)?$/.exec(typed) ?? [];
  const seconds = Number(amount) * {s: 1, m: 60, min: 60, h: 3600, d: 86400}[unit ?? 's'];
  if (!(seconds >= 0.001)) {
    throw new Error(`${typed} (expected: 0.001 seconds or more, a time such as 15m, 2h or 10d, or empty for no expiry)`);
  }
  return seconds;
}

/** Matches what cannot be seen, or be told from a space. */
const INVISIBLE = /(?! )[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/gu;

/** Matches text that is empty, has a space at an end, or could be taken for an escaped one. */
const AMBIGUOUS = /^$|^\s|\s$|^"(?:| .*|.* |.*\\.*)"$/;

const ESCAPED = {'\n': '\\n', '\r': '\\r', '\t': '\\t'};
const hexByte = byte => `\\x${byte.toString(16).padStart(2, '0')}`;

/**
 * Text for a string of the API, which is {"base64": ...} if it is no UTF-8. A string that would look like another is
 * quoted and escaped, so that it can be typed as in redis-cli.
 */
export function text(value) {
  return isBinary(value) || String(value).search(INVISIBLE) >= 0 || AMBIGUOUS.test(value) ? escaped(value) : String(value);
}

/** Like text, for one of several words that are separated by spaces. */
export function word(value) {
  return !isBinary(value) && /[ "']/.test(value) ? escaped(value) : text(value);
}

/** Returns a string literal of JSON in which the invisible characters are escaped. */
export function jsonText(literal) {
  return literal.replace(INVISIBLE, c => c.split('').map(unit => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`).join(''));
}

function escaped(value) {
  const inner = (isBinary(value) ? atob(value.base64) : String(value)).replace(/["\\]/g, '\\$&');
  return `"${isBinary(value)
      ? inner.replace(/[^ -~]/g, c => ESCAPED[c] ?? hexByte(c.charCodeAt(0)))
      : inner.replace(INVISIBLE, c => ESCAPED[c] ?? Array.from(new TextEncoder().encode(c), hexByte).join(''))}"`;
}

/** Like text, for a place that shows the line breaks within a value as such. */
export function textOfLines(value) {
  const oneLine = !isBinary(value) && !value.includes(' \n') && value.replaceAll('\n', ' ');
  return oneLine && text(oneLine) === oneLine ? value : text(value);
}

export function isBinary(value) {
  return value !== null && typeof value === 'object' && 'base64' in value;
}

/** Whether two strings of the API have the same bytes. */
export function isSame(one, other) {
  return JSON.stringify(one) === JSON.stringify(other);
}

/** Address of the page of a key. */
export function keyPage(key, db = 0) {
  const name = key && !isBinary(key) ? encodeURIComponent(key) : `base64=${encodeURIComponent(key.base64 ?? '')}`;
  return `#/keys/${db ? `db=${db}/` : ''}${name}`;
}

export function keyLink(key, db = 0) {
  return h('a', {class: 'key', href: keyPage(key, db)}, text(key));
}

/** Like keyLink, among the keys of several databases. */
export function keyOfAnyDatabase({key, db}) {
  return [keyLink(key, db), db > 0 && h('span', {class: 'muted'}, ` in database ${db}`)];
}

// ---- small parts that several pages use

export function toast(message, kind = 'done') {
  const element = h('div', {class: `toast ${kind}`}, message);
  const all = document.getElementById('toasts');
  all.append(element);
  while (all.children.length > 4) {
    all.firstChild.remove();
  }
  setTimeout(() => element.remove(), kind === 'failed' ? 9000 : 5000);
  return element;
}

/** Runs something a button asks for, and shows its error. */
export async function attempt(action) {
  try {
    return await action();
  } catch (error) {
    toast(error.message, 'failed');
    return undefined;
  }
}

/**
 * Asks before something happens. Returns a promise of true or false.
 *
 * @param body elements that say what will happen
 */
export function confirm(title, body, label, isDangerous = false) {
  return new Promise(resolve => {
    const dialog = h('dialog', {class: 'sheet', 'aria-label': title, onclose: () => {
      dialog.remove();
      resolve(dialog.returnValue === 'yes');
    }}, h('form', {method: 'dialog'},
        h('h2', {}, title),
        h('div', {class: 'body'}, body),
        h('footer', {},
            h('button', {type: 'button', class: 'plain', onclick: () => dialog.close()}, label ? 'Cancel' : 'Close'),
            label && h('button', {value: 'yes', class: isDangerous ? 'danger' : 'main'}, label))));
    document.body.append(dialog);
    dialog.showModal();
  });
}

/** Marks a field as holding text that is not saved, unless it is empty. It is a handler of input events. */
export function markEdited({target}) {
  target.toggleAttribute('data-edited', target.value !== '');
}

/** Whether an element has typed text that is not saved. Such fields have the attribute data-edited. */
export function hasEdits(scope = document.getElementById('main')) {
  return scope.querySelector('[data-edited]') !== null;
}

export function confirmDiscard() {
  return confirm('Discard your edits?', h('p', {}, 'What you have typed is not saved.'), 'Discard', true);
}

/** Asks before an element's unsaved text is lost. Returns a promise of true or false. */
export async function mayDiscardEdits(scope) {
  return !hasEdits(scope) || confirmDiscard();
}
