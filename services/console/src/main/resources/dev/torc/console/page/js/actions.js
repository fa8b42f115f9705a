// Buttons that change the cluster. Each first shows what it will do.

import {post} from './api.js';
import {attempt, confirm, h, toast} from './dom.js';

let isPreviewing = false;

/** Asks what an action would do, shows it, and does it if that is wanted. */
async function act(title, label, request) {
  if (isPreviewing) {
    return; // a redrawn button does not know that it was pressed
  }
  isPreviewing = true;
  const waiting = request.action === 'rebalance-by-load' ? toast('Counting the operations for 5 seconds …') : undefined;
  const preview = await attempt(() => post('v1/actions', {...request, preview: true}));
  waiting?.remove();
  isPreviewing = false;
  if (!preview) {
    return;
  }
  const body = [
    h('pre', {}, preview.lines.join('\n').trim()),
    h('p', {class: 'muted'}, 'Equivalent command: ', h('code', {}, preview.command)),
  ];
  const isIdle = preview.lines.at(-1) === 'No slot has to move.';
  if (await confirm(title, body, isIdle ? undefined : label)) {
    const done = await attempt(() => post('v1/actions', request));
    if (done) {
      toast(done.lines.join(' '));
    }
  }
}

function menu(label, items) {
  return h('details', {class: 'menu', onkeydown: event => {
    if (event.key === 'Escape') {
      event.currentTarget.open = false;
      event.currentTarget.firstChild.focus();
    }
  }, onfocusout: event => {
    if (!event.currentTarget.contains(event.relatedTarget)) {
      event.currentTarget.open = false;
    }
  }}, h('summary', {title: label, 'aria-label': label}, '⋯'),
  h('div', {}, items.map(([name, action]) => h('button', {onclick: event => {
    event.target.closest('details').open = false;
    action();
  }}, name))));
}

/** Shows a node's address. A line may break within a long host, but never within the port. */
function address(node) {
  const colon = node.address.lastIndexOf(':');
  return h('span', {class: 'address'}, node.address.slice(0, colon), h('span', {}, node.address.slice(colon)));
}

/** Buttons for the whole cluster. */
export function operations(state, session) {
  if (!session.operate) {
    return false;
  }
  const backup = h('button', {class: 'plain', onclick: () =>
    act('Back up all keys?', 'Back up', {action: 'backup'})}, 'Back up …');
  if (!state.states) {
    return h('div', {class: 'operations'}, backup);
  }
  return h('div', {class: 'operations'},
      state.moves?.length > 0
          ? h('button', {class: 'plain', onclick: () =>
            act('Leave all slots where they are?', 'Stop moving', {action: 'stop'})}, 'Stop moving slots …')
          : h('button', {class: 'plain', onclick: () =>
            act('Spread the slots evenly?', 'Move slots', {action: 'rebalance'})}, 'Rebalance …'),
      state.spares.filter(node => node.state === 'drained').map(node => h('button', {class: 'plain', onclick: () =>
        act(`Use ${node.address} again?`, 'Use it', {action: 'use', of: node.address})}, 'Use again …', address(node))),
      state.spares.some(node => node.state === 'spare') && h('button', {class: 'plain', onclick: () =>
        act('Make a shard of the spare nodes?', 'Add a shard', {action: 'add-shard'})}, 'Add a shard …'),
      backup);
}

/** The menu of one shard. */
export function actionsOf(shard, state, session) {
  if (!session.operate || !state.states) {
    return false;
  }
  const replicas = shard.nodes.filter(node => node.role === 'replica' && node.health === 'online');
  return menu(`Actions for ${shard.id}`, [
    ...replicas.map(node => [`Make ${node.address} primary …`, () =>
      act(`Fail over ${shard.id}?`, 'Fail over', {action: 'failover', of: shard.id, to: node.address})]),
    ...shard.nodes.map(node => [`Drain ${node.address} …`, () =>
      act(`Take ${node.address} out of ${shard.id}?`, 'Drain', {action: 'drain', of: node.address})]),
  ]);
}

export function canBalance(state, session) {
  return Boolean(session.operate && state.states && state.shards.length > 1);
}

export function balance() {
  return act('Move busy slots to other shards?', 'Move slots', {action: 'rebalance-by-load'});
}
