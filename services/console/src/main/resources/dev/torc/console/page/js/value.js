// One key: its value of any type, time to live and tags, and how to change them.

import {get, keyPath, remove, sessionFor} from './api.js';
import {documentView} from './document.js';
import {
  attempt, bytes, confirm, confirmDiscard, duration, h, isBinary, markEdited, mayDiscardEdits, plural, show, text,
  textOfLines, toast,
} from './dom.js';
import {editor, formattedJson, isJson} from './editor.js';
import {
  addNew, counted, removeElement, removeField, removeScored, setElement, setField, setScore, setString, setTtl,
} from './edits.js';
import {jsonTree} from './json.js';
import {DOCUMENT, TYPES} from './create.js';

const COUNT = 100;

/** The API's largest page. */
const COUNT_MAX = 1000;

const UNCHANGED = 'Nothing was edited';
const NOT_BLANK = {required: true, pattern: '.*\\S.*'};

/** Number of characters that are shown with their escapes. */
const ESCAPED_MAX = 4096;

/**
 * Shows a key.
 *
 * @param at {key, db}
 * @param seen is told the key's description each time it is read, or undefined once the key is gone
 * @param rows how many elements of a collection are shown
 * @param saved the text that has just been stored as the whole value, if any
 */
export async function value(parent, at, seen, rows = COUNT, saved = undefined) {
  const {key, db} = at;
  const back = h('a', {class: 'back', href: '#/keys'}, '← All keys');
  const name = h('h2', {class: 'key-name'}, text(key));
  let data;
  let may;
  try {
    [data, {may}] = await Promise.all([read(at, rows), sessionFor(key, db)]);
  } catch (error) {
    if (error.status === 404) {
      seen(undefined);
    } else if (parent.hasChildNodes()) {
      toast(error.message, 'failed');
      return;
    }
    await replace(parent, [back, name, h('p', {class: 'muted'}, error.status === 404 ? 'There is no such key.' : error.message)]);
    return;
  }
  seen(data);
  const isWritable = may(TYPES[data.type]?.command);

  /**
   * Runs a function of edits.js, says so, and shows the new value. After an error, what was typed stays.
   *
   * @param form has the text that this saves. Text in other editors would be lost, so it needs a confirmation
   */
  const change = (form, edit, ...words) => attempt(async () => {
    const others = [...parent.querySelectorAll('textarea[data-edited]')].filter(area => !form.contains(area));
    const settled = [...others, ...form.querySelectorAll('[data-edited]')].map(field => [field, field.value]);
    if (others.length === 0 || await confirmDiscard()) {
      await edit(at, ...words);
      settled.forEach(([field, typed]) => field.toggleAttribute('data-edited', field.value !== typed));
      toast(`${text(key)} is changed`);
      await value(parent, at, seen, rows, form.matches('.edit') ? words.at(-1) : undefined);
    }
  });

  async function deleteKey() {
    const reply = await confirm('Delete this key?', h('p', {class: 'key'}, text(key)), 'Delete', true)
        && await attempt(() => remove(keyPath(key, db)));
    if (reply) {
      toast(`${text(key)} ${reply.deleted ? 'is deleted' : 'was gone already'}`);
      seen(undefined);
      show(parent);
      location.hash = '#/keys';
    }
  }

  const about = [
    h('span', {class: 'badge'}, data.type),
    db > 0 && `database ${db}`,
    data.length !== undefined && data.type !== 'string' && plural(data.length, 'element'),
    data.bytes !== undefined && `${bytes(data.bytes)} of memory`,
    !may('PEXPIRE') && (data.ttl === undefined ? 'never expires' : `expires in ${duration(data.ttl)}`),
    data.tags > 0 && plural(data.tags, 'tag'),
  ].filter(Boolean);
  const seconds = data.ttl === undefined ? '' : String(Math.ceil(data.ttl));
  const ttl = h('input', {
    'aria-label': 'Seconds to live', title: 'Seconds, or a time such as 15m, 2h or 10d', inputmode: 'decimal', size: 8,
    value: seconds, placeholder: 'never',
    oninput: () => ttl.toggleAttribute('data-edited', ttl.value.trim() !== '' || seconds !== ''),
  });
  const tag = h('input', {'aria-label': 'New tag', size: 10, placeholder: 'tag', ...NOT_BLANK, oninput: markEdited});
  const tidy = source => formattedJson(source) ?? source;
  await replace(parent, [
      back,
      h('header', {}, name, may('UNLINK') && h('button', {class: 'danger small', onclick: deleteKey}, 'Delete')),
      h('p', {class: 'about'}, about.map(part => h('span', {}, part))),
      h('div', {class: 'line'},
          may('PEXPIRE') && form({}, own => ttl.hasAttribute('data-edited') ? change(own, setTtl, ttl.value.trim()) : toast(UNCHANGED),
              h('label', {}, 'Expires in ', ttl, ' s'),
              data.ttl > 120 && h('span', {class: 'muted'}, `= ${duration(data.ttl)}`),
              h('button', {class: 'plain'}, 'Set')),
          may('TAG') && form({}, own => change(own, counted, 'TAG', tag.value.trim()),
              tag, h('button', {class: 'plain'}, 'Add tag'))),
      (VIEWS[data.type] ?? unknown)(data, at, isWritable, change),
      data.next && h('button', {class: 'plain more', onclick: () => value(parent, at, seen, data.value.length + COUNT)}, 'Show more'),
  ], saved !== undefined && typeof data.value === 'string' && tidy(data.value) === tidy(saved));
}

/**
 * Reads a key with about so many of its elements. It always starts at the first one, because others' writes move the
 * elements, and a position from an earlier page would repeat or skip some.
 */
async function read({key, db}, rows) {
  async function page(count, from) {
    const data = await get(
        `${keyPath(key, db)}&count=${Math.min(count, COUNT_MAX)}${from ? `&from=${encodeURIComponent(from)}` : ''}`);
    return data.type === 'hash' && !Array.isArray(data.value) ? {...data, value: Object.entries(data.value)} : data;
  }

  const data = await page(rows);
  while (data.next && data.value.length < rows) {
    const more = await page(rows - data.value.length, data.next);
    if (more.type !== data.type) {
      throw new Error('the key has another type now: open it again');
    }
    data.value.push(...more.value);
    data.next = more.next;
  }
  if (Array.isArray(data.value) && data.type !== 'list') { // a scan may return an element twice
    const identity = item => JSON.stringify(Array.isArray(item) ? item[0] : item.member ?? item);
    data.value = [...new Map(data.value.map(item => [identity(item), item])).values()];
  }
  return data;
}

/**
 * Shows new content, and moves unsaved text into its field of the same name. It asks first if there is no such field.
 *
 * @param isValueOurs whether the stored value is what the editor has saved. Otherwise its text stays out of the new
 *     editor, where Save would overwrite a value that the user has not seen
 */
async function replace(parent, content, isValueOurs = false) {
  const fresh = h('div', {}, content);
  const fields = [...fresh.querySelectorAll(isValueOurs ? 'input, textarea' : 'input')];
  const moves = [...parent.querySelectorAll('[data-edited]')]
      .map(old => [old, fields.find(field => field.ariaLabel === old.ariaLabel)]);
  if (moves.some(([, field]) => !field) && !(parent.isConnected && await confirmDiscard())) {
    return;
  }
  const focused = document.activeElement;
  show(parent, [...fresh.children]);
  for (const [old, field] of moves.filter(([, field]) => field)) {
    field.value = old.value;
    field.setSelectionRange(old.selectionStart, old.selectionEnd);
    field.dispatchEvent(new Event('input'));
    if (old === focused) {
      field.focus();
    }
  }
}

/** @param action gets the form when it is submitted */
function form(properties, action, ...children) {
  return h('form', {...properties, onsubmit: event => {
    event.preventDefault();
    return action(event.target);
  }}, children);
}

const VIEWS = {
  [DOCUMENT]: documentView,

  string(data, at, isWritable, change) {
    const download = words => h('a', {href: `${keyPath(at.key, at.db)}&raw`}, words);
    if (isBinary(data.value)) {
      return [h('p', {class: 'muted'}, `${plural(data.length, 'byte that is', 'bytes that are')} not text. `,
          download('Download them')), h('pre', {class: 'hex'}, hex(data.value))];
    }
    const pretty = formattedJson(data.value);
    const field = editor(data.value, {
      'aria-label': 'Value', spellcheck: 'false', readonly: !isWritable || data.cut,
      rows: Math.min(pretty ? 6 : 24, Math.max(4, (pretty ?? data.value).split('\n').length + 1))});
    const format = () => {
      const formatted = formattedJson(field.area.value);
      if (formatted) {
        field.replace(formatted);
      } else {
        toast('This is no longer valid JSON', 'failed');
      }
    };
    const hasHidden = data.value !== '' && !data.cut && textOfLines(data.value) !== data.value;
    return form({class: 'edit'}, own => submit(field.content(), data.value, now => change(own, setString, data.value, now)),
        isJson(data.value) && [jsonTree(data.value), h('h3', {}, isWritable ? 'Edit the text' : 'Raw')],
        field.area,
        h('div', {class: 'line'},
            isWritable && !data.cut && h('button', {class: 'main'}, 'Save'),
            pretty && h('button', {type: 'button', class: 'plain', onclick: format}, 'Format JSON'),
            data.cut && h('span', {class: 'muted'},
                `This text is too large to edit here. It has ${bytes(data.length)}, of which the first 1 MB is shown. `,
                download('Download all'))),
        hasHidden && [h('h3', {}, 'With its invisible characters'),
          h('p', {class: 'key escaped'}, text(data.value.slice(0, ESCAPED_MAX)), data.value.length > ESCAPED_MAX && ' …')]);
  },

  hash(data, at, isWritable, change) {
    return table(['Field', 'Value'], data.value.map(([field, content]) => [
      text(field),
      cell(content, isWritable && ((own, now) => change(own, setField, field, content, now))),
      isWritable && drop(row => change(row, removeField, field, content)),
    ]), isWritable && add(['field', 'value'], (own, field, content) => change(own, addNew, 'HSETNX', field, content)));
  },

  list(data, at, isWritable, change) {
    return table(['#', 'Element'], data.value.map((item, i) => [
      String(i), cell(item, isWritable && ((own, now) => change(own, setElement, i, item, now))),
      isWritable && drop(row => change(row, removeElement, i, item)),
    ]), isWritable && add(['element'], (own, item) => change(own, counted, 'RPUSHX', item)));
  },

  set(data, at, isWritable, change) {
    return table(['Member'], data.value.map(member => [
      text(member), isWritable && drop(row => change(row, counted, 'SREM', member)),
    ]), isWritable && add(['member'], (own, member) => change(own, addNew, 'SADD', member)));
  },

  zset(data, at, isWritable, change) {
    return table(['Member', 'Score'], data.value.map(({member, score}) => [
      text(member), cell(String(score), isWritable && ((own, now) => change(own, setScore, member, score, now))),
      isWritable && drop(row => change(row, removeScored, member, score)),
    ]), isWritable && add(['member', 'score'], (own, member, score) => change(own, addNew, 'ZADD', 'NX', score, member)));
  },

  stream(data, at, isWritable, change) {
    return table(['Entry', 'Fields'], data.value.map(({id, fields}) => [
      id, h('dl', {}, fields.map(([name, content]) => [h('dt', {}, text(name)), h('dd', {}, textOfLines(content))])),
      isWritable && drop(row => change(row, counted, 'XDEL', id)),
    ]), isWritable && add(['field', 'value'], (own, field, content) =>
      change(own, counted, 'XADD', 'NOMKSTREAM', '*', field, content)));
  },
};

function submit(now, was, save) {
  return now === was ? toast(UNCHANGED) : save(now);
}

function unknown({description}) {
  return h('p', {class: 'muted'}, description && `This is ${description}. `, 'Only the servers know how to read this type.');
}

function table(names, rows, adding) {
  return h('div', {}, h('div', {class: 'scroll'}, h('table', {class: 'list values'},
      h('thead', {}, h('tr', {}, names.map(name => h('th', {}, name)), h('th', {}))),
      h('tbody', {}, rows.map(row => h('tr', {}, row.map(content => h('td', {}, content))))))),
  adding);
}

function cell(content, save) {
  const isTree = typeof content === 'string' && content.length > 2 && isJson(content);
  return [editable(content, save), isTree && jsonTree(content, 0)];
}

/** Text that becomes a field when it is chosen. */
function editable(content, save) {
  const shown = content === '' ? h('em', {}, 'empty') : textOfLines(content);
  if (!save || isBinary(content)) {
    return shown;
  }
  const button = h('button', {class: 'cell', title: 'Change', onclick: () => {
    const field = editor(content, {rows: Math.min(8, content.split('\n').length), 'aria-label': 'New value',
      onkeydown: async event => {
        if (event.key === 'Escape') {
          event.preventDefault(); // or else the same key press would close the question
          if (await mayDiscardEdits(own)) {
            own.replaceWith(button);
            button.focus();
          }
        } else if (event.key === 'Enter' && !event.shiftKey) {
          event.preventDefault();
          own.requestSubmit();
        }
      }});
    const own = form({class: 'line'}, () => submit(field.content(), content, now => save(own, now)),
        field.area, h('button', {class: 'main small'}, 'Save'));
    button.replaceWith(own);
    field.area.focus();
  }}, shown);
  return button;
}

function drop(action) {
  return h('button', {class: 'drop', title: 'Remove', 'aria-label': 'Remove',
    onclick: event => action(event.target.closest('tr'))}, '×');
}

function add(names, action) {
  const inputs = names.map(name => h('input', {placeholder: `new ${name}`, 'aria-label': `New ${name}`,
    ...name !== 'value' && NOT_BLANK, oninput: markEdited}));
  return form({class: 'line add'}, own => action(own, ...inputs.map(input => input.value)),
      inputs, h('button', {class: 'plain'}, 'Add'));
}

function hex(content) {
  const all = atob(content.base64);
  const lines = [];
  for (let at = 0; at < Math.min(all.length, 4096); at += 16) {
    const part = all.slice(at, at + 16);
    const codes = Array.from(part, c => c.charCodeAt(0).toString(16).padStart(2, '0')).join(' ');
    lines.push(`${at.toString(16).padStart(6, '0')}  ${codes.padEnd(48)} ${part.replace(/[^ -~]/g, '.')}`);
  }
  return lines.join('\n');
}
