// What helps when one key keeps its shard busy: the least change to applications first, each with its price.

import {balance, canBalance} from './actions.js';
import {command, get, sessionFor} from './api.js';
import {attempt, confirm, h, isSame, percent, plural, text, toast} from './dom.js';

const PROXY_BYTES_MAX = 16 << 10;
const COPY_BYTES_MAX = 64 << 10;

/** The managers leave a shard alone whose busiest slot makes more of its load than this. */
const BALANCED_PART = 0.8;

const code = words => h('code', {}, words);
const quietly = (...words) => command(...words).catch(() => undefined);

/** Closes the dialog before an action, which says by itself how it went. */
const closing = action => event => {
  event.target.closest('dialog').close();
  action();
};

function remedy(name, needs, does, costs, ...controls) {
  return h('li', {},
      h('header', {}, h('h3', {}, name), h('span', {class: 'badge'}, needs)),
      h('p', {}, does), h('p', {class: 'muted'}, 'Cost: ', costs),
      controls.some(Boolean) && h('div', {class: 'line'}, controls));
}

function neighbours({state, session, part}) {
  return state.states && state.shards.length > 1 && remedy('Move the other busy slots away', 'no application change',
      part === undefined ? 'The key stays, and its shard has less else to do. This lasts.'
          : part > BALANCED_PART ? `This helps little here: the other keys make only ${percent(1 - part)} of the shard’s load.`
              : `The key stays, and other shards take up to ${percent(1 - part)} of its shard’s load. This lasts.`,
      'the keys of these slots are copied, and their commands wait for some milliseconds.',
      canBalance(state, session) && !(part > BALANCED_PART)
          && h('button', {type: 'button', class: 'main', onclick: closing(balance)}, 'Balance the load …'));
}

function proxy({db, node, length}) {
  return db === 0 && !(length > PROXY_BYTES_MAX) && remedy('Let a proxy answer', 'a new address for applications',
      ['It answers GET of hot keys from its own memory, so the shard sees hardly any:', h('br'),
        code(`torc proxy --server ${node} --hot-keys 200`)],
      'one more hop for other requests. A value can be stale for up to a second.');
}

function nearCache() {
  return remedy('Use a near cache', 'a client setting',
      ['Reads never leave the application, and the server tells it of changes. Torc’s Java client does this; ',
        'other clients call it client-side caching (', code('CLIENT TRACKING'), ').'],
      'memory in each client. A change arrives some milliseconds late.');
}

function replicas({shard}) {
  const count = shard?.nodes.filter(node => node.role === 'replica').length;
  return count > 0 && remedy('Read from replicas', 'a client setting',
      [`Up to ${plural(count + 1, 'node')} share the reads: `, code('readFromReplicas'), ' in Torc’s Java client, ',
        code('READONLY'), ' in the protocol.'],
      'a client may not see its own last write.');
}

function copies({key, db, state, session, length, hasCopies}) {
  const time = h('select', {'aria-label': 'How long the copies are kept'},
      [['an hour', 1], ['a day', 24], ['a week', 168], ['a year', 8760]].map(([name, hours]) =>
        h('option', {value: hours * 3600, selected: hours === 24}, `for ${name}`)));
  const spread = seconds => attempt(async () => {
    const count = await command(db, 'TORC', 'SPREAD', key, 'FOR', seconds);
    toast(count ? `${text(key)} has ${plural(count, 'copy', 'copies')} now, ${time.selectedOptions[0].text}` : 'The copies expire within 2 seconds');
  });
  const may = session.may('TORC');
  return state.cluster && db === 0 && !(length > COPY_BYTES_MAX) && remedy('Make copies on all shards', 'a code change',
      [hasCopies && h('strong', {}, 'It has copies now. '), 'They help only when the application reads one of ',
        code(`{0}hot:${text(key)}`), ' to ', code(`{7}hot:${text(key)}`), ' at random, and the key itself if that is missing.'],
      'a copy can be stale for up to 2 seconds.',
      may && h('button', {type: 'button', class: 'plain', onclick: closing(() => spread(time.value))},
          hasCopies ? 'Keep the copies' : 'Make copies'),
      may && time,
      may && hasCopies && h('button', {type: 'button', class: 'plain', onclick: closing(() => spread(0))}, 'Remove the copies'));
}

/**
 * Shows what helps with a hot key. It leaves out what cannot work for the key's type and size, or in this cluster.
 *
 * @param hot has the key, its db, and the address of a node that has it
 */
export async function remedies(hot) {
  const {key, db, node} = hot;
  const found = await attempt(() => Promise.all([
    get('v1/cluster'), sessionFor(key, db), quietly(db, 'TYPE', key), quietly(db, 'STRLEN', key),
    quietly(db, 'TORC', 'SPREAD', key, 'TTL')]));
  if (!found) {
    return;
  }
  const [state, session, type, stringLength, copySeconds] = found;
  const shard = state.shards.find(other => other.nodes.some(({address}) => address === node));
  const part = shard?.busiestKey?.db === db && isSame(shard.busiestKey.key, key) ? shard.busiestKey.part : undefined;
  const length = [undefined, 'string', 'none'].includes(type) ? stringLength : Infinity;
  const facts = {key, db, node, state, session, shard, part, length, hasCopies: copySeconds > 0};
  const order = part > BALANCED_PART
      ? [proxy, nearCache, replicas, copies, neighbours] : [neighbours, proxy, nearCache, replicas, copies];
  await confirm(`What helps with ${text(key)}`, [
    h('p', {class: 'muted', tabindex: -1, autofocus: true}, 'A key lives on one shard, so moving it only moves the heat. ',
        'If it is mostly written, split it into several keys. If it is mostly read:'),
    h('ol', {class: 'remedies'}, order.map(one => one(facts))),
  ]);
}
