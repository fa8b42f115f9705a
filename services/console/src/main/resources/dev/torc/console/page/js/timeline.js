// The last hour: six charts, and what has happened in words.

import {get} from './api.js';
import {UNITS} from './axis.js';
import {bytes, clock, duration, h, percent, plural, redraw, show} from './dom.js';
import {plot} from './plot.js';

const RANGES = [[5, '5 min'], [15, '15 min'], [60, '1 hour']];
const NEWS_MS = 10 * 60_000;

/** Points that are further apart are not joined: the console was not watching. */
const GAP_MS = 30_000;

const KINDS = {
  'failover': {name: 'Failover', color: 'var(--bad)'},
  'hand-over': {name: 'Hand-over', color: 'var(--accent)'},
  'down': {name: 'Node down', color: 'var(--bad)'},
  'back': {name: 'Node back', color: 'var(--good)'},
  'restart': {name: 'Restart', color: 'var(--good)'},
  'joined': {name: 'Node joined', color: 'var(--muted)'},
  'left': {name: 'Node left', color: 'var(--muted)'},
  'slots': {name: 'Slots moved', color: 'var(--accent)'},
};

/** The charts. The first line of each is its figure; `detail` gets the newest point, and `empty` all points. */
const CHARTS = [
  {name: 'Operations', unit: UNITS.rate, detail: now => `${plural(now.clients, 'client')} on primaries`,
    lines: [{field: 'operationsPerSecond', name: 'Operations'}], isByShard: true},
  {name: 'Hit ratio', unit: UNITS.share, detail: () => 'reads that find their key', empty: () => 'No reads',
    lines: [{field: 'hitRatio', name: 'Hit ratio'}]},
  {name: 'Latency', unit: UNITS.micros, detail: () => 'p99; dashed: p50',
    empty: all => all.some(point => point.operationsPerSecond > 0) ? 'Not reported by the servers' : 'No commands',
    lines: [{field: 'p99Micros', name: '99 % are faster'}, {field: 'p50Micros', name: '50 % are faster'}]},
  {name: 'Memory', unit: UNITS.bytes, lines: [{field: 'usedBytes', name: 'Used'}],
    detail: now => now.maxBytes ? `${percent(now.usedBytes / now.maxBytes)} of ${bytes(now.maxBytes)}` : 'no limit'},
  {name: 'Keys', unit: UNITS.count, detail: now => `${UNITS.rate.text(now.expiredPerSecond)} expire`,
    lines: [{field: 'keys', name: 'Keys'}]},
  {name: 'Evictions', unit: UNITS.rate, detail: () => 'to make room',
    lines: [{field: 'evictedPerSecond', name: 'Evicted'}]},
];

const swatch = color => h('span', {class: 'swatch', style: {background: color}});

/**
 * Creates the part of the overview that shows the past.
 *
 * @param shardColor gives the colour of a shard and its index
 * @returns `element`; `update(state)`, which takes a reply of /v1/cluster; `notices()` about recent failovers
 */
export function timeline(shardColor) {
  let minutes = Number(sessionStorage.getItem('torc-minutes')) || 60;
  let state;
  let past;
  let asked = 0;
  const tiles = CHARTS.map(chart => ({
    chart, drawing: plot(chart.name), value: h('span', {class: 'value'}), detail: h('span', {class: 'detail'})}));
  const ranges = RANGES.map(([length, name]) => h('button', {onclick: () => {
    minutes = length;
    sessionStorage.setItem('torc-minutes', length);
    again();
  }}, name));
  const which = h('select', {'aria-label': 'Shards in the charts', onchange: again});
  const began = h('small');
  const legend = h('div', {class: 'legend'});
  const events = h('section', {class: 'card events', 'aria-label': 'Events'});
  const element = h('div', {class: 'timeline', hidden: true},
      h('header', {}, h('div', {class: 'choice', role: 'group', 'aria-label': 'Time range'}, ranges), which, began, legend),
      h('div', {class: 'tiles'}, tiles.map(({chart, drawing, value, detail}) =>
        h('section', {class: 'tile card', 'aria-label': chart.name},
            h('header', {}, h('h2', {}, chart.name), value, detail), drawing.element))),
      events);

  function again() {
    update(state).catch(() => {}); // the overview's next round says what is wrong
  }

  async function update(next) {
    state = next;
    listShards();
    const turn = ++asked;
    const reply = await get(`v1/history?minutes=${minutes}${which.value && `&shard=${encodeURIComponent(which.value)}`}`);
    if (turn === asked) {
      past = reply;
      draw();
    }
  }

  function listShards() {
    const names = ['', ...state.shards.map(shard => shard.id)];
    if (String(names) !== String([...which.options].map(option => option.value))) {
      const chosen = which.value;
      show(which, names.map(name => h('option', {value: name}, name || 'All shards')));
      which.value = names.includes(chosen) ? chosen : '';
      which.hidden = state.shards.length < 2;
    }
  }

  function colorOf(id) {
    const index = state.shards.findIndex(shard => shard.id === id);
    return index < 0 ? 'var(--muted)' : shardColor(index, state.shards[index]);
  }

  function points(valueAt) {
    return past.points.flatMap(({at}, i) =>
      i > 0 && at - past.points[i - 1].at > GAP_MS ? [[at - 1], [at, valueAt(i)]] : [[at, valueAt(i)]]);
  }

  function draw() {
    element.hidden = false;
    ranges.forEach((button, i) => button.ariaPressed = RANGES[i][0] === minutes);
    const start = past.now - minutes * 60_000;
    began.textContent = past.watchedSince > start ? `The console has watched since ${clock(past.watchedSince)}` : '';
    const x = {unit: UNITS.time, from: Math.max(start, Math.min(past.watchedSince, past.now - 60_000)), to: past.now};
    const marks = past.events.map(event => ({
      x: event.at, color: KINDS[event.kind].color, text: `${title(event)}: ${event.text}`}));
    const shards = past.busiest.length < 2 ? [] : past.busiest
        .toSorted((a, b) => a.id.localeCompare(b.id, 'en', {numeric: true}))
        .map(shard => ({name: shard.id, color: colorOf(shard.id), points: points(i => shard.operationsPerSecond[i])}));
    show(legend, shards.map(({name, color}) => h('span', {}, swatch(color), name)));
    const now = past.points.at(-1) ?? {};
    for (const {chart, drawing, value, detail} of tiles) {
      const figure = now[chart.lines[0].field];
      value.textContent = figure === undefined ? '–' : chart.unit.text(figure);
      detail.textContent = now.keys === undefined ? 'no answer' : chart.detail(now);
      const series = chart.isByShard && shards.length ? shards : chart.lines.map((line, n) => ({
        name: line.name, isFilled: n === 0, isDashed: n > 0, points: points(i => past.points[i][line.field]),
        color: which.value ? colorOf(which.value) : undefined}));
      drawing.draw({x, y: {unit: chart.unit}, series, marks, empty: chart.empty?.(past.points) ?? 'No answer'});
    }
    redraw(events, h('h2', {}, 'Events'), past.events.length === 0
        ? h('p', {class: 'muted'}, `No event since ${clock(Math.max(start, past.watchedSince))}. `,
            'Failovers, restarts and slots that move appear here, and as marks in the charts.')
        : h('ol', {class: 'scroll'}, past.events.toReversed().map(event => h('li', {'data-kind': event.kind},
            h('div', {}, swatch(KINDS[event.kind].color), h('strong', {}, title(event)), h('time', {}, clock(event.at))),
            h('p', {}, event.text)))));
  }

  function title(event) {
    return KINDS[event.kind].name + (state.cluster && event.kind !== 'slots' ? ` in ${event.shard}` : '');
  }

  function notices() {
    const last = past?.events.findLast(event => event.kind === 'failover' && past.now - event.at < NEWS_MS);
    return last && h('div', {class: 'notice failover'}, h('div', {},
        h('strong', {}, `${title(last)}, ${duration(Math.max(1, (past.now - last.at) / 1000))} ago. `), last.text));
  }

  return {element, update, notices};
}
