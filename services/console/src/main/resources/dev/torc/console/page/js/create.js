// The dialog for a new key of any type.

import {create, keyPath} from './api.js';
import {confirmDiscard, h, hasEdits, keyPage, markEdited, mayDiscardEdits, show, text, toast, typedSeconds} from './dom.js';

/** The servers' name for the type of JSON documents. */
export const DOCUMENT = 'ReJSON-RL';

/**
 * The types by the servers' names. `command` writes one; `columns` are what an element has; `value` makes the API's
 * value of the elements.
 */
export const TYPES = {
  string: {name: 'String', command: 'SET'},
  json: {name: 'JSON, as a string', command: 'SET'},
  [DOCUMENT]: {name: 'JSON document', command: 'JSON.SET'},
  hash: {name: 'Hash', command: 'HSET', columns: ['field', 'value'], value: rows => rows},
  list: {name: 'List', command: 'RPUSH', columns: ['element'], value: rows => rows.flat()},
  set: {name: 'Set', command: 'SADD', columns: ['member'], value: rows => rows.flat()},
  zset: {name: 'Sorted set', command: 'ZADD', columns: ['member', 'score'],
    value: rows => rows.map(([member, score]) => ({member, score: score.trim()}))},
  stream: {name: 'Stream', command: 'XADD', columns: ['field', 'value'], value: rows => [{fields: rows}]},
};

/** Any value but a string gets its expiry and tags in a transaction. */
function allowedTypes(session) {
  return Object.entries(TYPES).filter(([, type]) => session.may(type.command) && (type.command === 'SET' || session.may('MULTI')));
}

export function canCreate(session) {
  return allowedTypes(session).length > 0;
}

/** Returns the fields for a collection's elements. A new row appears when the last one is typed into. */
function elements(columns) {
  const list = h('div');
  const addRow = () => {
    const row = h('div', {class: 'element', oninput: () => row === list.lastChild && addRow()},
        columns.map(column => h('input', {placeholder: column, 'aria-label': column, autocomplete: 'off'})));
    list.append(row);
  };
  addRow();
  return list;
}

/** Asks for a key, creates it, and opens it. A key that exists is never replaced. */
export function newKey(session, db, name = '') {
  const key = h('input', {name: 'key', value: name, required: true, autocomplete: 'off', spellcheck: 'false'});
  const type = h('select', {name: 'type', onchange: changeType},
      allowedTypes(session).map(([id, about]) => h('option', {value: id}, about.name)));
  const area = h('textarea', {name: 'value', rows: 6, spellcheck: 'false'});
  const ttl = h('input', {name: 'ttl', placeholder: 'never; or 90, 15m, 2h, 10d', autocomplete: 'off'});
  const tags = h('input', {name: 'tags', placeholder: 'none; separate them by commas', autocomplete: 'off'});
  const content = h('div');
  const error = h('p', {class: 'error', role: 'alert'});

  let drawnType;

  /** Strings and documents share their field. Any other change of the type needs new ones. */
  async function changeType() {
    if (TYPES[drawnType].columns || TYPES[type.value].columns) {
      if (hasEdits(content) && !await confirmDiscard()) {
        type.value = drawnType;
        return;
      }
      area.value = '';
      area.removeAttribute('data-edited');
    }
    drawValue();
  }

  async function escape(event) {
    event.preventDefault();
    if (await mayDiscardEdits(dialog)) {
      dialog.close();
    }
  }

  function drawValue() {
    drawnType = type.value;
    const {columns} = TYPES[type.value];
    error.textContent = '';
    show(content, columns
        ? [h('label', {}, type.value === 'stream' ? 'First entry' : 'Elements'), elements(columns)]
        : h('label', {}, 'Value', area));
  }

  function typed() {
    if (type.value === 'json') {
      JSON.parse(area.value); // throws where the mistake is; the text is stored as it was typed
    }
    if (!TYPES[type.value].columns) {
      return {type: type.value === DOCUMENT ? DOCUMENT : 'string', value: area.value};
    }
    const rows = [...content.querySelectorAll('.element')]
        .map(row => [...row.children].map(input => input.value))
        .filter(row => row.some(Boolean));
    if (rows.length === 0) {
      throw new Error('Enter at least one element, because collections cannot be empty.');
    }
    return {type: type.value, value: TYPES[type.value].value(rows)};
  }

  async function submit(event) {
    event.preventDefault();
    const focused = document.activeElement;
    event.target.inert = true; // text that is typed from now on would not be saved
    try {
      await create(keyPath(key.value, db), {
        ...typed(), ttl: ttl.value.trim() ? typedSeconds(ttl.value.trim()) : undefined,
        tags: tags.value.split(',').map(tag => tag.trim()).filter(Boolean)});
    } catch (failure) {
      error.textContent = failure.message;
      event.target.inert = false;
      focused.focus();
      return;
    }
    dialog.close();
    toast(`${text(key.value)} is created`);
    location.hash = keyPage(key.value, db);
  }

  // Browsers let a page refuse only the first of several cancel events, so the key itself is handled too.
  const dialog = h('dialog', {class: 'sheet', 'aria-label': 'New key', onclose: () => dialog.remove(),
    oncancel: escape, onkeydown: event => event.key === 'Escape' && escape(event)},
      h('form', {onsubmit: submit, oninput: event => event.target !== type && markEdited(event)},
          h('h2', {}, db > 0 ? `New key in database ${db}` : 'New key'),
          h('div', {class: 'body create'},
              h('div', {class: 'pair'}, h('label', {}, 'Name', key), h('label', {}, 'Type', type)),
              content,
              h('div', {class: 'pair'},
                  session.may('TAG') && h('label', {}, 'Tags', tags), h('label', {}, 'Expires in seconds', ttl)),
              error),
          h('footer', {},
              h('button', {type: 'button', class: 'plain', onclick: () => dialog.close()}, 'Cancel'),
              h('button', {class: 'main'}, 'Create'))));
  drawValue();
  document.body.append(dialog);
  dialog.showModal();
}
