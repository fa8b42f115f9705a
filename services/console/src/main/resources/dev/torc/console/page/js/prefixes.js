// The figures of 'torc prefixes': who uses the cache, in all databases.

import {get, newestOnly} from './api.js';
import {bytes, h, number, percent, redraw, show, text} from './dom.js';

/** A row with fewer sampled keys is not extrapolated, because one key would count as several. */
const SAMPLED_MIN = 10;

const reads = row => row.hits + row.misses;
const share = part => Number.isNaN(part) ? '–' : percent(part);

/** The columns of figures. A sample has only the first two. */
const COLUMNS = [
  {name: 'Keys', of: row => row.keys, text: number},
  {name: 'Memory', of: row => row.bytes, text: bytes, hasBar: true},
  {name: 'Unevictable', title: 'The share of its memory that cannot be evicted', of: row => row.unevictable_bytes / row.bytes, text: share},
  {name: 'Hit ratio', of: row => row.hits / reads(row), text: share},
  {name: 'Reads', of: reads, text: number},
  {name: 'Evicted', of: row => row.evictions, text: number},
  {name: 'Expired', of: row => row.expirations, text: number},
];

/** Returns the pattern of a prefix, in which only a final star is a wildcard. */
function patternOf(prefix) {
  return prefix.replace(/[\\?[\]]|\*(?!$)/g, '\\$&');
}

/**
 * Creates the table.
 *
 * @param choose gets the pattern and the database of a prefix that is clicked
 * @param button is shown in the heading
 */
export function prefixes(choose, button) {
  const newest = newestOnly();
  const content = h('div', {}, h('p', {class: 'muted'}, 'Asking the servers …'));
  let order = COLUMNS[1];

  async function refresh() {
    try {
      const report = await newest(() => get('v1/prefixes'));
      if (report) {
        draw(report);
      }
    } catch (error) {
      show(content, h('div', {class: 'notice bad'}, error.message));
    }
  }

  function draw(report) {
    const columns = report.sampled ? COLUMNS.slice(0, 2) : COLUMNS;
    const rows = report.groups.toSorted((one, other) => (order.of(other) || 0) - (order.of(one) || 0));
    const all = rows.reduce((sum, row) => sum + row.bytes, 0) || 1;
    const heading = column => h('th', {class: 'number', title: column.title, 'aria-sort': column === order && 'descending'},
        h('button', {onclick: () => {
          order = column;
          draw(report);
        }}, column.name));
    const figure = (row, column) => h('td', {class: column.hasBar ? 'number share' : 'number'},
        column.hasBar && h('i', {style: {width: `${100 * row.bytes / all}%`}}),
        !report.estimated ? column.text(column.of(row))
            : row.keys >= SAMPLED_MIN * report.weight ? `≈\u00a0${column.text(column.of(row))}`
            : `≥\u00a0${column.text(Math.max(1, column.of(row) / report.weight))}`);
    redraw(content,
        report.missing.map(({node, reason}) => h('div', {class: 'notice warm'}, `The figures exclude ${node}: ${reason}`)),
        rows.length === 0 ? h('p', {class: 'muted'}, 'No key was found that your user may read.') : [
          h('div', {class: 'scroll'}, h('table', {class: 'list'},
              h('thead', {}, h('tr', {}, h('th', {}, 'Prefix'), h('th', {class: 'number'}, 'DB'), columns.map(heading))),
              h('tbody', {}, rows.map(row => h('tr', {},
                  h('td', {}, h('button', {class: 'name key', title: 'List the keys that begin so',
                    onclick: () => choose(patternOf(row.prefix), row.database)}, text(row.prefix))),
                  h('td', {class: 'number'}, row.database), columns.map(column => figure(row, column))))))),
          h('small', {}, 'A row excludes the keys of longer prefixes, so * is the rest of its database. ',
              !report.sampled && 'Large figures are estimates, and counters run from each node’s start or CONFIG RESETSTAT.')]);
  }

  return {
    refresh,
    element: h('section', {class: 'card prefixes', 'aria-label': 'Prefixes'},
        h('header', {}, h('h2', {}, 'Prefixes'), h('button', {class: 'plain', onclick: refresh}, 'Refresh'), button), content),
  };
}
