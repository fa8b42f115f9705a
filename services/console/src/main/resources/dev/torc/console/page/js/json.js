// JSON as a tree. It shows the tokens as they are stored: JSON.parse would round numbers, and sort or drop names.

import {h, jsonText, plural} from './dom.js';
import {TOKEN} from './editor.js';

/** Members that are drawn at a time. */
const PAGE = 100;

/** A branch with more members is closed at first. */
const OPEN_MAX = 20;

/** Returns the root of valid JSON. A node is {name, token, members}; only objects and arrays have members. */
function parse(source) {
  const parents = [{members: []}];
  let name;
  for (const [token] of source.matchAll(TOKEN)) {
    const parent = parents.at(-1);
    if (token === '}' || token === ']') {
      parents.pop();
    } else if (token === ',' || token === ':') {
      continue;
    } else if (parent.token === '{' && name === undefined) {
      name = jsonText(token);
    } else {
      const isBranch = token === '{' || token === '[';
      const node = {name: name ?? parent.members.length, token, members: isBranch ? [] : undefined};
      name = undefined;
      parent.members.push(node);
      if (isBranch) {
        parents.push(node);
      }
    }
  }
  return {...parents[0].members[0], name: undefined};
}

function draw(node, levels) {
  const name = node.name !== undefined && h('span', {class: typeof node.name === 'number' && 'muted'}, `${node.name}: `);
  if (!node.members) {
    return h('div', {class: 'scalar'}, name, node.token[0] === '"'
        ? h('span', {class: 'string'}, jsonText(node.token)) : h('span', {class: 'literal'}, node.token));
  }
  const count = node.members.length;
  const list = h('div', {class: 'members'});
  const drawFrom = first => {
    list.append(...node.members.slice(first, first + PAGE).map(member =>
      draw(member, member.members?.length > OPEN_MAX || count > OPEN_MAX ? 0 : levels - 1)));
    if (first + PAGE < count) {
      list.append(h('button', {type: 'button', class: 'plain small', onclick: event => {
        event.target.remove();
        drawFrom(first + PAGE);
      }}, `Show more of ${count}`));
    }
  };
  if (levels > 0) {
    drawFrom(0);
  }
  return h('details', {open: levels > 0, ontoggle: () => list.hasChildNodes() || drawFrom(0)},
      h('summary', {}, name,
          h('span', {class: 'muted'}, node.token === '{' ? `{ ${plural(count, 'field')} }` : `[ ${plural(count, 'item')} ]`)),
      list);
}

/**
 * Draws a text for which isJson holds. Closed branches are drawn when they are opened.
 *
 * @param levels how many are open at first
 */
export function jsonTree(source, levels = 3) {
  return h('div', {class: 'json', role: 'group', 'aria-label': 'JSON as a tree'}, draw(parse(source), levels));
}
