// A line chart with axes and marks. The pointer and the arrow keys read its values.

import {scale} from './axis.js';
import {h, show, svg} from './dom.js';

const MARGIN = {top: 14, right: 12, bottom: 22, left: 54};
const TIP_ROWS = 8;

/** Splits points into the runs between those without a value. */
function runs(points) {
  const all = [[]];
  points.forEach(point => Number.isFinite(point[1]) ? all.at(-1).push(point) : all.push([]));
  return all.filter(run => run.length);
}

/**
 * Creates a chart. Put its `element` into the page once; it takes its size from the style sheet. Call `draw` with each
 * new picture:
 *
 * - `x`, `y`: axes as {unit, from, to, ticks, isLog}. Only the unit, one of UNITS in axis.js, is needed.
 * - `series`: lines as {name, color, points, isFilled, isDashed}. Points are [x, y] in the order of x. A point without
 *   y interrupts the line.
 * - `marks`: vertical lines as {x, text, label, color}. The label is always shown, the text under the pointer.
 * - `empty`: what to say while there are no points.
 *
 * @param name says to a screen reader what the chart shows
 */
export function plot(name) {
  const drawing = svg('svg', {'aria-hidden': 'true'});
  const cursor = svg('g', {class: 'cursor'});
  const tip = h('div', {class: 'tip', hidden: true});
  const element = h('div', {
    class: 'plot', tabindex: 0, role: 'group', 'aria-label': `${name}. The arrow keys read its values.`,
    onpointermove: follow, onpointerdown: follow, onkeydown: step,
    onpointerleave: event => event.pointerType === 'mouse' && read(undefined),
    onblur: () => read(undefined),
    onfocus: () => element.matches(':focus-visible') && read(stops.at(-1)),
  }, drawing, tip);
  let picture;
  let x;
  let y;
  let stops = []; // each x that has a value or a mark
  let chosen;
  new ResizeObserver(() => picture && draw(picture)).observe(element);

  function draw(next) {
    picture = next;
    const {clientWidth: width, clientHeight: height} = element;
    if (!width) {
      return;
    }
    const points = picture.series.flatMap(line => runs(line.points).flat());
    const most = i => points.reduce((max, point) => Math.max(max, point[i]), 0);
    const bottom = height - MARGIN.bottom;
    x = scale(picture.x, most(0), MARGIN.left, width - MARGIN.right, 70);
    y = scale(picture.y, most(1), bottom, MARGIN.top, Math.max(20, height / 8));
    stops = [...new Set([...points.map(point => point[0]), ...marks().map(mark => mark.x)])].sort((a, b) => a - b);
    const anchor = pixel => pixel > width - 28 ? 'end' : 'middle';
    show(drawing,
        y.ticks.map(({value, text}) => svg('g', {class: 'tick y'},
            svg('line', {x1: MARGIN.left, x2: width - MARGIN.right, y1: y.at(value), y2: y.at(value)}),
            svg('text', {x: MARGIN.left - 8, y: y.at(value) + 4, 'text-anchor': 'end'}, text))),
        x.ticks.map(({value, text}) => svg('g', {class: 'tick x'},
            svg('line', {x1: x.at(value), x2: x.at(value), y1: bottom, y2: bottom + 4}),
            svg('text', {x: x.at(value), y: height - 4, 'text-anchor': anchor(x.at(value))}, text))),
        picture.series.map(line => runs(line.points).map(run => stroke(line, run, bottom))),
        marks().map(mark => svg('g', {class: 'mark', style: {color: mark.color ?? 'var(--muted)'}},
            svg('line', {x1: x.at(mark.x), x2: x.at(mark.x), y1: MARGIN.top, y2: bottom}),
            mark.label
                ? svg('text', {x: x.at(mark.x), y: MARGIN.top - 4, 'text-anchor': anchor(x.at(mark.x))}, mark.label)
                : svg('path', {d: `M${x.at(mark.x)},${MARGIN.top} l-4,-7 h8 z`}))),
        !points.length && svg('text', {x: (MARGIN.left + width) / 2, y: bottom / 2 + 6, class: 'empty'}, picture.empty),
        cursor);
    read(chosen === undefined ? undefined : nearest(x.at(chosen)));
  }

  function marks() {
    return (picture.marks ?? []).filter(mark => mark.x >= x.from && mark.x <= x.to);
  }

  function stroke(line, run, bottom) {
    const path = run.map(point => `${x.at(point[0]).toFixed(1)},${y.at(point[1]).toFixed(1)}`).join(' ');
    const style = {color: line.color ?? 'var(--accent)'};
    return [
      line.isFilled && svg('path', {class: 'area', style, d: `M${path} V${bottom} H${x.at(run[0][0])} z`}),
      svg('path', {class: line.isDashed ? 'stroke dashed' : 'stroke', style, d: `M${path} h0`}),
    ];
  }

  function nearest(pixel) {
    const distance = stop => Math.abs(x.at(stop) - pixel);
    return stops.reduce((best, stop) => distance(stop) < distance(best) ? stop : best, stops[0]);
  }

  function follow(event) {
    tip.ariaLive = 'off';
    read(nearest(event.clientX - element.getBoundingClientRect().left));
  }

  function step(event) {
    const at = chosen === undefined ? stops.length : stops.indexOf(chosen);
    const to = {ArrowLeft: at - 1, ArrowRight: at + 1, PageUp: at - 10, PageDown: at + 10, Home: 0, End: Infinity};
    if (event.key in to) {
      event.preventDefault();
      tip.ariaLive = 'polite';
      read(stops[Math.max(0, Math.min(stops.length - 1, to[event.key]))]);
    } else if (event.key === 'Escape') {
      read(undefined);
    }
  }

  /** Shows the values at an x, and the marks near it. */
  function read(stop) {
    chosen = stop;
    tip.hidden = stop === undefined;
    if (tip.hidden) {
      show(cursor);
      return;
    }
    const pixel = x.at(stop);
    const values = picture.series
        .map(line => ({line, value: line.points.find(point => point[0] === stop)?.[1]}))
        .filter(({value}) => Number.isFinite(value))
        .sort((a, b) => b.value - a.value)
        .slice(0, TIP_ROWS);
    const color = line => ({color: line.color ?? 'var(--accent)'});
    show(cursor,
        svg('line', {x1: pixel, x2: pixel, y1: MARGIN.top, y2: y.at(y.from)}),
        values.map(({line, value}) => svg('circle', {cx: pixel, cy: y.at(value), r: 3.5, style: color(line)})));
    const content = h('div', {},
        h('small', {}, picture.x.unit.text(stop)),
        values.map(({line, value}) => h('div', {class: 'reading'},
            h('i', {style: color(line)}), h('span', {}, line.name), h('b', {}, picture.y.unit.text(value)))),
        marks().filter(mark => mark.text && Math.abs(x.at(mark.x) - pixel) < 6).slice(0, TIP_ROWS)
            .map(mark => h('p', {}, mark.text)));
    if (content.textContent !== tip.textContent) { // a screen reader would repeat it
      show(tip, content);
    }
    const left = pixel > element.clientWidth / 2 ? pixel - 10 - tip.offsetWidth : pixel + 10;
    const fitsBeside = left >= 0 && left + tip.offsetWidth <= element.clientWidth;
    tip.style.top = fitsBeside ? '' : '100%';
    tip.style.left = `${Math.max(0, Math.min(left, element.clientWidth - tip.offsetWidth))}px`;
  }

  return {element, draw};
}
