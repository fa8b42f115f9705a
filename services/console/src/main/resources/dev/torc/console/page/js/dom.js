// Elements and numbers. Text is always set as text, so what users store can never become markup.

const SVG = 'http://www.w3.org/2000/svg';

function fill(element, properties, children) {
  for (const [name, value] of Object.entries(properties ?? {})) {
    if (value === undefined || value === null || value === false) {
      continue;
    }
    if (name.startsWith('on')) {
      element.addEventListener(name.slice(2), value);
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

/** Like show, for content that is drawn again and again: the keyboard's focus and the scroll positions stay. */
export function redraw(parent, ...children) {
  const identity = control => control.ariaLabel ?? control.textContent;
  const focused = parent.contains(document.activeElement) ? identity(document.activeElement) : undefined;
  const positions = [...parent.querySelectorAll('.scroll')].map(area => [area.scrollLeft, area.scrollTop]);
  show(parent, children);
  parent.querySelectorAll('.scroll').forEach((area, i) => area.scrollTo(...positions[i] ?? [0, 0]));
  [...parent.querySelectorAll('a, button, summary')].find(control => identity(control) === focused)
      ?.focus({preventScroll: true});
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

/** Text for a string of the API, which is {"base64": ...} if it is no UTF-8. */
export function text(value) {
  if (value !== null && typeof value === 'object' && 'base64' in value) {
    return Array.from(atob(value.base64), c => c >= ' ' && c <= '~' ? c : `\\x${c.charCodeAt(0).toString(16).padStart(2, '0')}`)
        .join('');
  }
  return String(value);
}

export function isBinary(value) {
  return value !== null && typeof value === 'object' && 'base64' in value;
}

/** Link to the page of a key. */
export function keyLink(key) {
  const name = typeof key === 'string' ? encodeURIComponent(key) : `base64=${encodeURIComponent(key.base64)}`;
  return h('a', {class: 'key', href: `#/keys/${name}`}, text(key));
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
