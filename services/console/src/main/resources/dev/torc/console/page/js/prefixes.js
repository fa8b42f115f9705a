// The keys by prefix.

import {get, newestOnly} from './api.js';
import {bytes, h, number, show} from './dom.js';

/** @param choose gets the pattern and database of a prefix */
export function prefixes(choose, button) {
  const newest = newestOnly();
  const content = h('div', {class: 'tree scroll'}, h('p', {class: 'muted'}, 'Sampling keys …'));

  async function refresh() {
    const found = await newest(() => get('v1/prefixes'));
    show(content, found?.groups.map(group => h('div', {class: 'row'},
        h('button', {class: 'name', onclick: () => choose(group.pattern, 0)}, group.name), number(group.keys), bytes(group.bytes))));
  }

  return {refresh, element: h('section', {class: 'card'}, h('header', {}, h('h2', {}, 'Kinds of keys'), button), content)};
}
