// The ring of slots.

import {svg} from './dom.js';

const SLOTS = 16384;

function arc(first, last, radius) {
  const at = slot => {
    const angle = 2 * Math.PI * slot / SLOTS - Math.PI / 2;
    return `${(100 + radius * Math.cos(angle)).toFixed(2)} ${(100 + radius * Math.sin(angle)).toFixed(2)}`;
  };
  const end = Math.min(last + 1, first + SLOTS - 2); // an arc that ends where it begins is not drawn
  return `M ${at(first)} A ${radius} ${radius} 0 ${end - first > SLOTS / 2 ? 1 : 0} 1 ${at(end)}`;
}

/**
 * Draws which shard has which slots.
 *
 * @param parts lists of {slots, color, title, isDim}
 * @param lines two lines of text for the middle
 */
export function ring(parts, lines) {
  return svg('svg', {class: 'ring', viewBox: '0 0 200 200', role: 'img', 'aria-label': 'Slots by shard'},
      svg('circle', {cx: 100, cy: 100, r: 82, fill: 'none', stroke: 'var(--line)', 'stroke-width': 16}),
      parts.flatMap(part => part.slots.map(([first, last]) =>
        svg('path', {d: arc(first, last, part.radius ?? 82), fill: 'none', stroke: part.color,
          'stroke-width': part.width ?? 16, class: part.class ?? ''}, svg('title', {}, part.title)))),
      svg('text', {x: 100, y: 98, class: 'big'}, lines[0]),
      svg('text', {x: 100, y: 118, class: 'small'}, lines[1]));
}
