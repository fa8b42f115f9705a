// Small drawings of figures over time, and the ring of slots.

import {svg} from './dom.js';

/** Draws values as a line with an area below. The newest value is at the right. */
export function spark(values, {width = 120, height = 28, color = 'var(--accent)', max = 0} = {}) {
  const most = Math.max(max, ...values, 1e-9);
  const step = width / Math.max(1, values.length - 1);
  const points = values.map((value, i) =>
    `${(i * step).toFixed(1)},${(height - 2 - (height - 4) * Math.max(0, value) / most).toFixed(1)}`);
  if (points.length < 2) {
    return svg('svg', {class: 'spark', viewBox: `0 0 ${width} ${height}`, 'aria-hidden': 'true'});
  }
  return svg('svg', {class: 'spark', viewBox: `0 0 ${width} ${height}`, preserveAspectRatio: 'none', 'aria-hidden': 'true'},
      svg('polygon', {points: `0,${height} ${points.join(' ')} ${width},${height}`, fill: color, opacity: 0.12}),
      svg('polyline', {points: points.join(' '), fill: 'none', stroke: color, 'stroke-width': 1.5,
        'vector-effect': 'non-scaling-stroke', 'stroke-linejoin': 'round'}));
}

const SLOTS = 16384;

function arc(first, last, radius) {
  const at = slot => {
    const angle = 2 * Math.PI * slot / SLOTS - Math.PI / 2;
    return `${(100 + radius * Math.cos(angle)).toFixed(2)} ${(100 + radius * Math.sin(angle)).toFixed(2)}`;
  };
  const end = Math.min(last + 1, first + SLOTS - 0.01);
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
