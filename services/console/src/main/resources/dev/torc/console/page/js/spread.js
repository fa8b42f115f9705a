// One hot key on many shards.

import {command} from './api.js';
import {attempt, confirm, h, text, toast} from './dom.js';

/** Keeps copies of a hot key on all shards, after saying what that means. */
export async function spread(key) {
  const body = [
    h('p', {}, 'Other shards get copies of ', h('strong', {}, text(key)), ' for a minute. They follow its changes.'),
    h('p', {}, 'Clients have to read a copy, chosen at random: ', h('code', {}, `{0}hot:${text(key)}`), ', ',
        h('code', {}, `{1}hot:${text(key)}`), ' …'),
    h('p', {class: 'muted'}, 'If you can, keep the value in the clients’ memory instead: that helps most.'),
  ];
  if (await confirm('Spread this key?', body, 'Make copies')) {
    const copies = await attempt(() => command('TORC', 'SPREAD', key));
    if (copies !== undefined) {
      toast(`${text(key)} has ${copies} copies now, for a minute`);
    }
  }
}
