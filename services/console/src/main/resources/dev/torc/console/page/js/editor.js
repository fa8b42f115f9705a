// A field for text that returns all that was not edited exactly as it came.

import {h} from './dom.js';

const LINE_END = /\r\n|\r|\n/g;
export const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[{[]\s*[}\]]|[{}[\],:]|[^\s"{}[\],:]+/g;

/** Deeper JSON is not formatted, since its indentation grows with the square of its depth. */
const DEPTH_MAX = 100;

const breaks = part => part.split('\n').length - 1;

/**
 * Creates a textarea. Browsers turn all its line ends into LF, so the real ones are kept beside it and follow each
 * edit. New lines get the end that the text has most often.
 *
 * @return area, the element; content(), its text with the real line ends; replace(text), for a text with LF alone
 */
export function editor(original, properties) {
  const area = h('textarea', {...properties, value: original});
  const first = area.value;
  let shown = first;
  let ends = original.match(LINE_END) ?? [];
  const count = end => ends.filter(other => other === end).length;
  const usual = ['\n', '\r\n', '\r'].sort((a, b) => count(b) - count(a))[0];

  function follow() {
    const now = area.value;
    const common = Math.min(shown.length, now.length);
    let tail = 0; // an edit ends at the caret
    while (tail < Math.min(common, now.length - area.selectionEnd) && shown.at(-1 - tail) === now.at(-1 - tail)) {
      tail++;
    }
    let head = 0;
    while (head < common - tail && shown[head] === now[head]) {
      head++;
    }
    while (tail < common - head && shown.at(-1 - tail) === now.at(-1 - tail)) {
      tail++;
    }
    ends = ends.slice(0, breaks(now.slice(0, head))).concat(
        Array(breaks(now.slice(head, now.length - tail))).fill(usual),
        ends.slice(breaks(shown.slice(0, shown.length - tail))));
    shown = now;
    area.toggleAttribute('data-edited', now !== first && !area.readOnly);
  }

  area.addEventListener('input', follow);
  return {
    area,
    content() {
      follow();
      let line = 0;
      return shown === first ? original : shown.replace(/\n/g, () => ends[line++]);
    },
    replace(text) {
      area.value = text;
      follow();
    },
  };
}

/** Whether a text is an object or an array of JSON. */
export function isJson(source) {
  try {
    return /^\s*[{[]/.test(source) && Boolean(JSON.parse(source));
  } catch {
    return false;
  }
}

/**
 * Returns JSON with a line for each member and element, or undefined if the text is no object or array. Only the space
 * between tokens changes: JSON.stringify would round numbers, rewrite escapes, and sort or drop names.
 */
export function formattedJson(source) {
  if (!isJson(source)) {
    return undefined;
  }
  const parts = [];
  let depth = 0;
  const line = () => `\n${'  '.repeat(depth)}`;
  for (const [token] of source.matchAll(TOKEN)) {
    if (token === '{' || token === '[') {
      if (++depth > DEPTH_MAX) {
        return undefined;
      }
      parts.push(token, line());
    } else if (token === '}' || token === ']') {
      depth--;
      parts.push(line(), token);
    } else if (token === ',' || token === ':') {
      parts.push(token, token === ',' ? line() : ' ');
    } else {
      parts.push(/^[{[]/.test(token) ? token[0] + token.at(-1) : token);
    }
  }
  return parts.join('');
}
