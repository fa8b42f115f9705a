// One key: its value of any type, time to live and tags, and how to change them.

import {get, keyPath, remove, sessionFor} from './api.js';
import {documentView} from './document.js';
import {attempt, bytes, confirm, duration, h, isBinary, plural, show, text, toast} from './dom.js';
import {editor, formattedJson, isJson} from './editor.js';
import {addNew, counted, removeElement, setElement, setField, setScore, setString, setTtl} from './edits.js';
import {jsonTree} from './json.js';
import {DOCUMENT, TYPES} from './create.js';

const COUNT = 100;
const UNCHANGED = 'Nothing was edited';

export async function value(parent, key) {
  let data;
  let may;
  try {
    [data, {may}] = await Promise.all([get(`${keyPath(key)}?count=${COUNT}`), sessionFor(key)]);
  } catch (error) {
    show(parent, h('a', {class: 'back', href: '#/keys'}, '← All keys'), h('h2', {class: 'key-name'}, text(key)),
        h('p', {class: 'muted'}, error.status === 404 ? 'This key no longer exists.' : error.message));
    return;
  }
  const again = () => value(parent, key);
  const isWritable = may(TYPES[data.type]?.command);

  /** Runs a function of edits.js, says so, and shows the new value. After an error, what was typed stays. */
  const change = (edit, ...words) => attempt(async () => {
    await edit(...words);
    toast(`${text(key)} is changed`);
    await again();
  });

  const about = [
    h('span', {class: 'badge'}, data.type),
    data.length !== undefined && data.type !== 'string' && plural(data.length, 'element'),
    data.bytes !== undefined && `${bytes(data.bytes)} of memory`,
    !may('PEXPIRE') && (data.ttl === undefined ? 'never expires' : `expires in ${duration(data.ttl)}`),
    data.tags > 0 && plural(data.tags, 'tag'),
  ].filter(Boolean);
  const seconds = data.ttl === undefined ? '' : String(Math.ceil(data.ttl));
  const ttl = h('input', {
    'aria-label': 'Seconds to live', inputmode: 'decimal', size: 8,
    value: seconds, placeholder: 'never',
  });
  const tag = h('input', {'aria-label': 'New tag', size: 10, placeholder: 'tag'});
  show(parent,
      h('a', {class: 'back', href: '#/keys'}, '← All keys'),
      h('header', {}, h('h2', {class: 'key-name'}, text(key)),
          may('UNLINK') && h('button', {class: 'danger small', onclick: async () => {
            if (await confirm('Delete this key?', h('p', {}, text(key)), 'Delete', true)
                && await attempt(() => remove(keyPath(key)))) {
              toast(`${text(key)} is deleted`);
              location.hash = '#/keys';
            }
          }}, 'Delete')),
      h('p', {class: 'about'}, about.map(part => h('span', {}, part))),
      h('div', {class: 'line'},
          may('PEXPIRE') && h('form', {onsubmit: event => {
            event.preventDefault();
            if (ttl.value.trim() === seconds) {
              toast(UNCHANGED);
            } else {
              change(setTtl, key, ttl.value.trim());
            }
          }}, h('label', {}, 'Expires in ', ttl, ' s'),
          data.ttl > 120 && h('span', {class: 'muted'}, `= ${duration(data.ttl)}`),
          h('button', {class: 'plain'}, 'Set')),
          may('TAG') && h('form', {onsubmit: event => {
            event.preventDefault();
            if (tag.value.trim()) {
              change(counted, 'TAG', key, tag.value.trim());
            }
          }}, tag, h('button', {class: 'plain'}, 'Add tag'))),
      (VIEWS[data.type] ?? unknown)(data, key, isWritable, change),
      data.next && moreButton(parent, data, key, isWritable, change));
}

function moreButton(parent, data, key, isWritable, change) {
  const button = h('button', {class: 'plain more', onclick: async () => {
    const page = await attempt(() => get(`${keyPath(key)}?count=${COUNT}&from=${encodeURIComponent(data.next)}`));
    if (page) {
      const offset = parent.querySelectorAll('tbody tr').length;
      const rows = VIEWS[page.type](page, key, isWritable, change, offset).querySelectorAll('tbody tr');
      parent.querySelector('tbody').append(...rows);
      button.replaceWith(page.next ? moreButton(parent, page, key, isWritable, change) : h('span'));
    }
  }}, 'Show more');
  return button;
}

const VIEWS = {
  [DOCUMENT]: documentView,

  string(data, key, isWritable, change) {
    if (isBinary(data.value)) {
      return [h('p', {class: 'muted'}, `${plural(data.length, 'byte that is', 'bytes that are')} not text. `,
          h('a', {href: `${keyPath(key)}?raw`}, 'Download them')), h('pre', {class: 'hex'}, hex(data.value))];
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
    return h('form', {class: 'edit', onsubmit: event => {
      event.preventDefault();
      submit(field, data.value, now => change(setString, key, data.value, now));
    }}, isJson(data.value) && [jsonTree(data.value), h('h3', {}, isWritable ? 'Edit the text' : 'Raw')],
    field.area,
    h('div', {class: 'line'},
        isWritable && !data.cut && h('button', {class: 'main'}, 'Save'),
        pretty && h('button', {type: 'button', class: 'plain', onclick: format}, 'Format JSON'),
        data.cut && h('span', {class: 'muted'}, `The first megabyte of ${bytes(data.length)}. `,
            h('a', {href: `${keyPath(key)}?raw`}, 'Download all'))));
  },

  hash(data, key, isWritable, change) {
    const pairs = Array.isArray(data.value) ? data.value : Object.entries(data.value);
    return table(['Field', 'Value'], pairs.map(([field, content]) => [
      text(field),
      cell(content, isWritable && (now => change(setField, key, field, content, now))),
      isWritable && drop(() => change(counted, 'HDEL', key, field)),
    ]), isWritable && add(['field', 'value'], (field, content) => change(addNew, 'HSETNX', key, field, content)));
  },

  list(data, key, isWritable, change, offset = 0) {
    return table(['#', 'Element'], data.value.map((item, i) => [
      String(offset + i), cell(item, isWritable && (now => change(setElement, key, offset + i, item, now))),
      isWritable && drop(() => change(removeElement, key, offset + i, item)),
    ]), isWritable && add(['element'], item => change(counted, 'RPUSHX', key, item)));
  },

  set(data, key, isWritable, change) {
    return table(['Member'], data.value.map(member => [
      text(member), isWritable && drop(() => change(counted, 'SREM', key, member)),
    ]), isWritable && add(['member'], member => change(addNew, 'SADD', key, member)));
  },

  zset(data, key, isWritable, change) {
    return table(['Member', 'Score'], data.value.map(({member, score}) => [
      text(member), cell(String(score), isWritable && (now => change(setScore, key, member, score, now))),
      isWritable && drop(() => change(counted, 'ZREM', key, member)),
    ]), isWritable && add(['member', 'score'], (member, score) => change(addNew, 'ZADD', key, 'NX', score, member)));
  },

  stream(data, key, isWritable, change) {
    return table(['Entry', 'Fields'], data.value.map(({id, fields}) => [
      id, h('dl', {}, fields.map(([name, content]) => [h('dt', {}, text(name)), h('dd', {}, text(content))])),
      isWritable && drop(() => change(counted, 'XDEL', key, id)),
    ]), isWritable && add(['field', 'value'], (field, content) =>
      change(counted, 'XADD', key, 'NOMKSTREAM', '*', field, content)));
  },
};

function submit(field, was, save) {
  const now = field.content();
  if (now === was) {
    toast(UNCHANGED);
  } else {
    save(now);
  }
}

function unknown({description}) {
  return h('p', {class: 'muted'}, description && `This is ${description}. `, 'Only the servers know how to read this type.');
}

function table(names, rows, form) {
  return h('div', {}, h('div', {class: 'scroll'}, h('table', {class: 'list values'},
      h('thead', {}, h('tr', {}, names.map(name => h('th', {}, name)), h('th', {}))),
      h('tbody', {}, rows.map(row => h('tr', {}, row.map(content => h('td', {}, content))))))),
  form);
}

function cell(content, save) {
  const isTree = typeof content === 'string' && content.length > 2 && isJson(content);
  return [editable(content, save), isTree && jsonTree(content, 0)];
}

/** Text that becomes a field when it is chosen. */
function editable(content, save) {
  const shown = text(content);
  if (!save || isBinary(content)) {
    return shown;
  }
  const button = h('button', {class: 'cell', title: 'Change', onclick: () => {
    const field = editor(shown, {rows: Math.min(8, shown.split('\n').length), 'aria-label': 'New value',
      onkeydown: event => {
        if (event.key === 'Escape') {
          form.replaceWith(button);
          button.focus();
        } else if (event.key === 'Enter' && !event.shiftKey) {
          event.preventDefault();
          submit(field, shown, save);
        }
      }});
    const form = h('span', {class: 'line'}, field.area,
        h('button', {class: 'main small', onclick: () => submit(field, shown, save)}, 'Save'));
    button.replaceWith(form);
    field.area.focus();
  }}, shown === '' ? h('em', {}, 'empty') : shown);
  return button;
}

function drop(action) {
  return h('button', {class: 'drop', title: 'Remove', 'aria-label': 'Remove', onclick: action}, '×');
}

function add(names, action) {
  const inputs = names.map(name => h('input', {placeholder: `new ${name}`, 'aria-label': `New ${name}`}));
  return h('form', {class: 'line add', onsubmit: event => {
    event.preventDefault();
    action(...inputs.map(input => input.value));
  }}, inputs, h('button', {class: 'plain'}, 'Add'));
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
