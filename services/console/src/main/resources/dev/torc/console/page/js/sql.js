// SQL over the keys.

import {post} from './api.js';
import {duration, h, keyLink, plural, show, text} from './dom.js';

const CELL_LENGTH_MAX = 500;
const TIMEOUTS = [[60, '1 minute'], [300, '5 minutes']];

/** A number of a result as it was written. JavaScript would round long ones, and show 1.10 as 1.1. */
class Digits extends String {}

function withDigits(_, value, context) {
  return typeof value === 'number' ? new Digits((context?.source ?? String(value)).replace(/\.0$/, '')) : value;
}
const EXAMPLES = [
  ['Memory by the part before the first colon',
    'select prefix(key) as prefix, count(*) as keys, sum(bytes) as bytes\nfrom keys\ngroup by 1\norder by 3 desc'],
  ['Which keys are largest?', 'select key, type, bytes, ttl\nfrom keys\norder by bytes desc\nlimit 20'],
  ['What never expires?',
    'select prefix(key) as prefix, count(*) as keys\nfrom keys\nwhere ttl is null\ngroup by 1\norder by 2 desc'],
  ['Hashes and JSON as a table', 'select *\nfrom "user:*"\nlimit 20'],
];
const COLUMNS = {
  key: 'its name', type: 'string, hash, list …', ttl: 'seconds left, or null', bytes: 'memory',
  value: 'text; collections as JSON',
};

/** Keeps each login's query and result while other pages are shown. */
const workspaces = new WeakMap();

export function sql(page, session) {
  if (!workspaces.has(session)) {
    workspaces.set(session, workspace());
  }
  show(page, workspaces.get(session));
  page.querySelector('textarea').focus();
}

function workspace() {
  const editor = h('textarea', {rows: 6, 'aria-label': 'Query', spellcheck: 'false', value: EXAMPLES[0][1],
    onkeydown: event => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
        event.preventDefault();
        run();
      }
    }});
  const replicas = h('input', {type: 'checkbox'});
  const timeout = h('select', {}, TIMEOUTS.map(([seconds, name]) => h('option', {value: seconds}, name)));
  const status = h('span', {class: 'muted', role: 'status'}, 'Ctrl+Enter runs the query.');
  const output = h('div', {class: 'result'});
  let isRunning = false;

  async function run(before = '') {
    if (isRunning) {
      return;
    }
    isRunning = true;
    status.textContent = 'Running …';
    show(output);
    const start = performance.now();
    const query = editor.value;
    try {
      const result = await post('v1/sql',
          {query: before + query, replicas: replicas.checked, timeout: Number(timeout.value)}, withDigits);
      const count = result.rows.length;
      status.textContent = `${plural(count, 'row')} in ${duration((performance.now() - start) / 1000)}`;
      show(output,
          result.truncated && h('p', {class: 'notice warm'}, 'The result has more rows than are shown.'),
          before ? h('pre', {}, result.rows[0][0]) : table(result, !renamesToKey(query)));
    } catch (error) {
      status.textContent = '';
      show(output, h('div', {class: 'notice bad', role: 'alert'}, error.message));
    } finally {
      isRunning = false;
    }
  }

  return h('div', {class: 'columns shell-columns'},
      h('section', {class: 'card'}, editor,
          h('div', {class: 'line'},
              h('button', {class: 'main', onclick: () => run()}, 'Run'),
              h('button', {class: 'plain', onclick: () => run('explain plan for ')}, 'Explain'),
              h('label', {}, replicas, 'Prefer a cluster’s replicas'), h('label', {}, 'Timeout ', timeout),
              h('span', {class: 'space'}), status),
          output),
      guide(query => {
        editor.value = query;
        run();
      }));
}

function guide(choose) {
  return h('aside', {class: 'card guide'},
      h('h2', {}, 'Examples'),
      EXAMPLES.map(([name, query]) => h('button', {class: 'plain', onclick: () => choose(query)}, name)),
      h('h2', {}, 'The table keys'),
      h('p', {}, 'It has a row for each key of database 0.'),
      h('dl', {}, Object.entries(COLUMNS).map(([name, meaning]) => [h('dt', {}, name), h('dd', {}, meaning)])),
      h('h2', {}, 'Patterns as tables'),
      h('p', {}, h('code', {}, '"user:*"'), ' has a row for each hash or JSON object that matches, and a column for each field ',
          'of the first 1,000.'));
}

/** Matches the tokens after which a name is a column that is read. After any other, it is an alias. */
const BEFORE_COLUMN = /^(select|distinct|all|by|where|having|on|and|or|not|like|between|case|when|then|else|[^\w)\]'])$/;

/** Whether a query gives the name `key` to a column of its own, whose values need not be keys. */
function renamesToKey(query) {
  const tokens = query.toLowerCase().match(/'[^']*'|"[^"]*"|\w+|\S/g) ?? [];
  return tokens.some((token, i) => ['key', '"key"'].includes(token) && !BEFORE_COLUMN.test(tokens[i - 1]));
}

function table({columns, rows}, linksKeys) {
  const classes = columns.map((_, i) => rows.some(row => row[i] instanceof Digits) ? 'number' : 'text');
  return h('div', {class: 'scroll'}, h('table', {class: 'list'},
      h('thead', {}, h('tr', {}, columns.map((name, i) => h('th', {class: classes[i]}, name)))),
      h('tbody', {}, rows.map(row =>
        h('tr', {}, row.map((value, i) => h('td', {class: classes[i]}, cell(value, linksKeys && columns[i].toLowerCase() === 'key'))))))));
}

function cell(value, isKey) {
  if (value === null || value === '') {
    return h('em', {class: 'muted'}, value === null ? 'null' : 'empty');
  }
  const whole = String(value);
  if (isKey && !whole.includes('\ufffd')) { // SQL has replaced the bytes of a binary name
    return keyLink(whole);
  }
  return whole.length > CELL_LENGTH_MAX ? `${text(whole.slice(0, CELL_LENGTH_MAX))} …` : text(whole);
}
