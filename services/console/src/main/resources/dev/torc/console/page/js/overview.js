// The live picture of all shards.

import {get, repeat} from './api.js';
import {ring, spark} from './chart.js';
import {bytes, duration, h, keyLink, micros, number, percent, redraw, show} from './dom.js';
import {actionsOf, helpFor, operations} from './actions.js';

const HISTORY_MAX = 300;
const COLORS = 10;

function shardColor(index, shard) {
  return shard?.hotter ? 'var(--hot)' : `var(--shard-${index % COLORS})`;
}

export function overview(page, session) {
  const histories = new Map();
  let newest = 0;
  const parts = {
    news: h('div', {class: 'news'}, h('p', {class: 'muted'}, 'Asking the nodes …')),
    tiles: h('div', {class: 'tiles'}),
    objectives: h('section', {class: 'card objectives', 'aria-label': 'Objectives'}),
    ring: h('section', {class: 'card ring-card'}),
    shards: h('section', {class: 'card shards', 'aria-label': 'Shards'}),
  };
  show(page, parts.news, parts.tiles, parts.objectives, h('div', {class: 'columns'}, parts.ring, parts.shards));

  function remember(shard) {
    const known = histories.get(shard.id) ?? [];
    known.push(...shard.history ?? []);
    known.splice(0, known.length - HISTORY_MAX);
    histories.set(shard.id, known);
    newest = Math.max(newest, known.at(-1)?.at ?? 0);
  }

  return repeat(async () => {
    let state;
    try {
      state = await get(`v1/cluster?since=${newest}`);
    } catch (error) {
      show(parts.news, h('div', {class: 'notice bad'}, h('strong', {}, 'No picture: '), error.message));
      return;
    }
    state.shards.forEach(remember);
    for (const id of histories.keys()) {
      if (!state.shards.some(shard => shard.id === id)) {
        histories.delete(id);
      }
    }
    if (page.contains(document.activeElement) && document.activeElement.closest('details[open]')) {
      return; // somebody chooses from a menu
    }
    redraw(parts.news, news(state, session));
    show(parts.tiles, tiles(state, histories));
    show(parts.objectives, objectives(state));
    redraw(parts.ring, ringCard(state, session));
    redraw(parts.shards, shardList(state, histories, session));
  }, 2);
}

// ---- figures of all shards together

// The next three functions make one figure of the loads that all shards had at one moment.

function sum(field) {
  return loads => loads.reduce((total, load) => total + load[field], 0);
}

function hitRatio(loads) {
  const read = loads.filter(load => load.hitRatio !== undefined && load.operationsPerSecond > 0);
  return read.length === 0 ? undefined
      : read.reduce((total, load) => total + load.hitRatio * load.operationsPerSecond, 0) / sum('operationsPerSecond')(read);
}

function slowest(loads) {
  const times = loads.flatMap(load => load.p99Micros ?? []);
  return times.length === 0 ? undefined : Math.max(...times);
}

/** Returns the loads of all shards for each moment that they all remember, the oldest first. */
function moments(histories) {
  const all = [...histories.values()].filter(history => history.length);
  const length = all.length && Math.min(...all.map(history => history.length));
  return Array.from({length}, (_, i) => all.map(history => history.at(i - length)));
}

function tiles(state, histories) {
  const now = state.shards.flatMap(shard => shard.load ?? []);
  const past = moments(histories);
  const max = sum('maxBytes')(now);
  const rate = value => `${number(value)}/s`;
  const tile = (name, figure, format, detail) => h('div', {class: 'tile card'},
      h('span', {class: 'name'}, name),
      h('span', {class: 'value'}, figure(now) === undefined ? '–' : format(figure(now))),
      h('span', {class: 'detail'}, detail),
      spark(past.flatMap(loads => figure(loads) ?? []), {width: 200, height: 36}));
  return [
    tile('Operations', sum('operationsPerSecond'), rate, `${number(sum('clients')(now))} connections`),
    tile('Hit ratio', hitRatio, percent, 'of reads find their key'),
    tile('Latency', slowest, micros, '99 % are faster'),
    tile('Memory', sum('usedBytes'), bytes, max ? `${percent(sum('usedBytes')(now) / max)} of ${bytes(max)}` : 'no limit'),
    tile('Keys', sum('keys'), number, `${rate(sum('expiredPerSecond')(now))} expire`),
    tile('Evictions', sum('evictedPerSecond'), rate, 'removed to make room'),
  ];
}

const OBJECTIVES = {'availability': 'Availability', 'hit-ratio': 'Hit ratio', 'p99': 'Answers in time'};

function objectives(state) {
  // Rounds down, so that a broken promise never looks kept.
  const precise = part => `${Math.floor(part * 1e5 + 1e-6) / 1e3} %`;
  return state.objectives.map(({name, target, events, bad, budgetLeft}) =>
    h('div', {class: budgetLeft <= 0 ? 'spent' : budgetLeft < 0.25 ? 'low' : ''},
        h('strong', {}, OBJECTIVES[name] ?? name), ` ${events ? precise(1 - bad / events) : '–'} `,
        h('span', {class: 'muted'}, `(promised: ${precise(target)})`),
        h('div', {class: 'meter'}, h('span', {style: {width: `${100 * Math.max(0, budgetLeft)}%`}})),
        h('small', {}, budgetLeft > 0 ? `${percent(budgetLeft)} of the error budget is left` : 'The error budget is used up')));
}

// ---- what needs attention

function news(state, session) {
  const notices = [];
  for (const shard of state.shards) {
    if (shard.hotter) {
      notices.push(hotNotice(shard, state, session));
    }
    if (shard.fuller) {
      notices.push(h('div', {class: 'notice warm'},
          h('div', {}, h('strong', {}, `${shard.id} is fuller than the others. `),
              `${percent(shard.fuller.value)} of its memory is used, elsewhere ${percent(shard.fuller.others)}.`),
          helpFor(shard, state, session)));
    }
    const down = shard.nodes.filter(node => node.health === 'failed');
    if (down.length) {
      notices.push(h('div', {class: 'notice bad'}, h('div', {},
          h('strong', {}, `${shard.id}: ${down.map(node => node.address).join(', ')} does not answer. `),
          down[0].role === 'primary' ? 'A replica takes over within seconds, if there is one.' : 'The others go on.')));
    }
  }
  if (state.moves?.length) {
    const slots = state.moves.reduce((sum, move) => sum + move.count, 0);
    notices.push(h('div', {class: 'notice'}, h('div', {}, h('strong', {}, `${number(slots)} slots are moving. `),
        state.moves.slice(0, 4).map(move => `${move.from} → ${move.to}`).join(', '))));
  }
  for (const manager of state.missingManagers ?? []) {
    notices.push(h('div', {class: 'notice warm'}, h('div', {}, h('strong', {}, `Manager ${manager} does not answer. `),
        'Start it: without a majority of the managers nobody can write.')));
  }
  return notices;
}

function hotNotice(shard, state, session) {
  const times = shard.hotter.others > 0 ? shard.hotter.value / shard.hotter.others : Infinity;
  const key = shard.busiestKey;
  return h('div', {class: 'notice hot'}, h('div', {},
      h('strong', {}, `${shard.id} is hot. `),
      Number.isFinite(times) && times < 1000
          ? `It has ${times.toFixed(1)} times the load of the others. ` : 'It has nearly all of the load. ',
      key
          ? h('span', {}, 'The cause: ', keyLink(key.key),
              `, with ${percent(key.part)} of its operations.`)
          : 'Many keys are used there.'),
  helpFor(shard, state, session));
}

// ---- shards

function ringCard(state, session) {
  const nodes = state.shards.reduce((sum, shard) => sum + shard.nodes.length, 0) + (state.spares?.length ?? 0);
  const parts = state.shards.map((shard, i) => ({
    slots: shard.slots, color: shardColor(i, shard), title: `${shard.id}: ${number(shard.slotCount)} slots`,
    class: shard.hotter ? 'hot' : ''}));
  const moving = (state.moves ?? []).map(move => ({
    slots: move.slots, color: shardColor(state.shards.findIndex(shard => shard.id === move.to)),
    radius: 67, width: 6, class: 'moving', title: `${number(move.count)} slots go to ${move.to}`}));
  return [
    ring([...parts, ...moving], state.cluster
        ? [`${state.shards.length} shard${state.shards.length === 1 ? '' : 's'}`, `${nodes} nodes`]
        : ['1 server', `${nodes} node${nodes === 1 ? '' : 's'}`]),
    state.spares?.length > 0 && h('p', {class: 'muted'}, 'Spare: ', state.spares.map(node => node.address).join(', ')),
    operations(state, session),
  ];
}

function shardList(state, histories, session) {
  const rows = state.shards.map((shard, i) => ({shard, i}));
  rows.sort((a, b) => Boolean(b.shard.hotter) - Boolean(a.shard.hotter));
  return h('table', {},
      h('thead', {}, h('tr', {},
          ['Shard', 'Operations', 'Hits', 'Latency', 'Memory', 'Evictions', 'Nodes', ''].map(name => h('th', {}, name)))),
      h('tbody', {}, rows.map(({shard, i}) => shardRow(shard, i, histories.get(shard.id) ?? [], state, session))));
}

function shardRow(shard, i, history, state, session) {
  const load = shard.load;
  const recent = history.slice(-90).map(point => point.operationsPerSecond);
  const most = Math.max(...state.shards.map(other => other.load?.operationsPerSecond ?? 0));
  const full = load?.maxBytes ? load.usedBytes / load.maxBytes : 0;
  const swatch = h('span', {class: 'swatch', style: {background: shardColor(i, shard)}});
  return h('tr', {class: shard.hotter ? 'hot' : '', 'data-shard': shard.id},
      h('th', {scope: 'row'}, swatch, shard.id,
          shard.hotter && h('span', {class: 'flame'}, 'hot'),
          h('small', {}, state.cluster ? `${number(shard.slotCount)} slots` : '')),
      h('td', {class: 'wide'}, h('div', {class: 'figure'}, spark(recent, {color: shardColor(i, shard), max: most}),
          load ? `${number(load.operationsPerSecond)}/s` : '–')),
      h('td', {'data-name': 'Hits'}, load?.hitRatio === undefined ? '–' : percent(load.hitRatio)),
      h('td', {'data-name': 'Latency'}, load?.p99Micros === undefined ? '–' : micros(load.p99Micros)),
      h('td', {'data-name': 'Memory'}, load && h('div', {class: 'meter', title: load.maxBytes ? `of ${bytes(load.maxBytes)}` : 'no limit'},
          h('span', {style: {width: `${Math.min(100, 100 * full)}%`}, class: full > 0.9 ? 'full' : ''})),
      load ? bytes(load.usedBytes) : '–'),
      h('td', {'data-name': 'Evictions'}, load ? `${number(load.evictedPerSecond)}/s` : '–'),
      h('td', {class: 'nodes'}, shard.nodes.map(node => nodeChip(node))),
      h('td', {}, actionsOf(shard, state, session)));
}

function nodeChip(node) {
  const lag = node.lagMs > 1000 ? duration(node.lagMs / 1000) : node.lagBytes > 65536 ? bytes(node.lagBytes) : '';
  const title = [node.role, node.zone && `zone ${node.zone}`, node.problem, node.version && `version ${node.version}`,
    node.uptimeSeconds && `up for ${duration(node.uptimeSeconds)}`].filter(Boolean).join(', ');
  return h('span', {class: `node ${node.role} ${node.health}`, title},
      node.address, h('small', {}, [node.role, node.zone].filter(Boolean).join(' · ')),
      lag && h('small', {class: 'lag'}, `${lag} behind`));
}
