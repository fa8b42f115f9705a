// The live picture of all shards.

import {get, repeat} from './api.js';
import {ring} from './ring.js';
import {bytes, duration, h, keyOfAnyDatabase, micros, number, percent, plural, redraw, show} from './dom.js';
import {actionsOf, balance, canBalance, operations} from './actions.js';
import {remedies} from './remedies.js';
import {sourceFigures, sourceNotices} from './sources.js';
import {timeline} from './timeline.js';

const COLORS = 10;

function shardColor(index, shard) {
  return shard?.hotter ? 'var(--hot)' : `var(--shard-${Math.max(0, index) % COLORS})`;
}

export function overview(page, session) {
  const past = timeline(shardColor);
  const parts = {
    news: h('div', {class: 'news'}, h('p', {class: 'muted'}, 'Asking the nodes …')),
    objectives: h('section', {class: 'card objectives', 'aria-label': 'Objectives'}),
    sources: h('section', {class: 'card sources', 'aria-label': 'Sources of changes'}),
    ring: h('section', {class: 'card ring-card'}),
    shards: h('section', {class: 'card shards', 'aria-label': 'Shards'}),
  };
  show(page, parts.news, past.element, parts.objectives, parts.sources,
      h('div', {class: 'columns'}, parts.shards, parts.ring));

  return repeat(async () => {
    let state;
    try {
      state = await get('v1/cluster');
      await past.update(state);
    } catch (error) {
      show(parts.news, h('div', {class: 'notice bad'}, h('div', {},
          h('strong', {}, 'No new data: '), `${error.message}. The page keeps trying.`)));
      return;
    }
    redraw(parts.news, past.notices(), news(state, session));
    show(parts.objectives, objectives(state));
    show(parts.sources, sourceFigures(state));
    redraw(parts.ring, ringCard(state, session));
    redraw(parts.shards, shardList(state, session));
  }, 2);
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
  const notices = [...state.advice.map(adviceNotice), ...sourceNotices(state)];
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
    if (shard.memoryWarning) {
      const {status, message, keys, remedy} = shard.memoryWarning;
      notices.push(h('div', {class: `notice ${status === 'out_of_memory' ? 'bad' : 'warm'}`}, h('div', {},
          h('strong', {}, `${shard.id}: ${message} `), keys ? `Largest: ${keys}. ` : '', remedy)));
    }
    const down = shard.nodes.filter(node => node.health === 'failed');
    if (down.length && !state.states) { // otherwise the advice names them
      notices.push(h('div', {class: 'notice bad'}, h('div', {},
          h('strong', {}, `${shard.id}: ${down.map(node => node.address).join(', ')} ${down.length === 1 ? 'does' : 'do'} not answer. `),
          down[0].role === 'primary' && 'Writes fail until the primary is back, or a replica is promoted.')));
    }
  }
  return notices;
}

const LEVELS = {note: '', warning: 'warm', critical: 'bad'};

/** A paragraph of 'torc cluster status'. */
function adviceNotice({level, text}) {
  return h('div', {class: `notice advice ${LEVELS[level]}`}, h('div', {}, text));
}

/** What helps a shard that stands out. */
function helpFor(shard, state, session) {
  if (shard.hotter && shard.busiestKey) {
    return h('button', {class: 'main', onclick: () => remedies(shard.busiestKey)},
        'What helps …');
  }
  return canBalance(state, session) && h('button', {class: 'main', onclick: balance}, 'Balance the load …');
}

function hotNotice(shard, state, session) {
  const times = shard.hotter.others > 0 ? shard.hotter.value / shard.hotter.others : Infinity;
  const key = shard.busiestKey;
  return h('div', {class: 'notice hot'}, h('div', {},
      h('strong', {}, `${shard.id} is hot. `),
      Number.isFinite(times) && times < 1000
          ? `It has ${times.toFixed(1)} times the load of the others. ` : 'It has nearly all of the load. ',
      key
          ? h('span', {}, 'The cause: ', keyOfAnyDatabase(key),
              `, with ${percent(key.part)} of its recent operations.`)
          : shard.hasHiddenCause ? 'One key is the cause. Your user may not see which (TORC HOTKEYS).'
              : 'No single key is known to cause it.'),
  helpFor(shard, state, session));
}

// ---- shards

function ringCard(state, session) {
  const nodes = state.shards.reduce((sum, shard) => sum + shard.nodes.length, 0) + (state.spares?.length ?? 0);
  const parts = state.shards.map((shard, i) => ({
    slots: shard.slots, color: shardColor(i, shard), title: `${shard.id}: ${plural(shard.slotCount, 'slot')}`,
    class: shard.hotter ? 'hot' : ''}));
  const moving = (state.moves ?? []).map(move => ({
    slots: move.slots, color: shardColor(state.shards.findIndex(shard => shard.id === move.to)),
    radius: 67, width: 6, class: 'moving', title: `${plural(move.count, 'slot goes', 'slots go')} to ${move.to}`}));
  return [
    ring([...parts, ...moving], [state.cluster ? plural(state.shards.length, 'shard') : '1 server', plural(nodes, 'node')]),
    outsideShards(state.spares ?? []),
    operations(state, session),
  ];
}

/** A line for each state of the nodes in no shard. Only the managers know whether such a node is a spare. */
function outsideShards(nodes) {
  const labelOf = ({state = 'in no shard'}) => state[0].toUpperCase() + state.slice(1);
  return [...new Set(nodes.map(labelOf))].map(label => h('p', {class: 'muted'},
      `${label}: `, nodes.filter(node => labelOf(node) === label).map(node => node.address).join(', ')));
}

function shardList(state, session) {
  const rows = state.shards.map((shard, i) => ({shard, i}));
  rows.sort((a, b) => Boolean(b.shard.hotter) - Boolean(a.shard.hotter));
  return h('table', {},
      h('thead', {}, h('tr', {},
          ['Shard', 'Operations', 'Hits', 'Latency', 'Memory', 'Evictions', 'Nodes', ''].map(name => h('th', {}, name)))),
      h('tbody', {}, rows.map(({shard, i}) => shardRow(shard, i, state, session))));
}

function shardRow(shard, i, state, session) {
  const load = shard.load;
  const health = state.states?.[shard.id];
  const most = Math.max(1, ...state.shards.map(other => other.load?.operationsPerSecond ?? 0));
  const full = load?.maxBytes ? load.usedBytes / load.maxBytes : 0;
  const swatch = h('span', {class: 'swatch', style: {background: shardColor(i, shard)}});
  return h('tr', {class: shard.hotter ? 'hot' : '', 'data-shard': shard.id},
      h('th', {scope: 'row'}, swatch, shard.id,
          shard.hotter && h('span', {class: 'flame'}, 'hot'),
          h('small', {}, state.cluster ? plural(shard.slotCount, 'slot') : ''),
          health && h('small', {class: `health ${health === 'ok' ? '' : 'unwell'}`}, health)),
      h('td', {'data-name': 'Operations'}, load && h('div', {class: 'meter'},
          h('span', {style: {width: `${100 * load.operationsPerSecond / most}%`, background: shardColor(i, shard)}})),
      load ? `${number(load.operationsPerSecond)}/s` : '–'),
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
