// One key: its value of any type, time to live and tags, and how to change them.

import {command, get, keyPath, remove} from './api.js';
import {attempt, bytes, confirm, duration, h, isBinary, number, show, text, toast} from './dom.js';

const COUNT = 100;

export async function value(parent, key, session) {
  const data = await attempt(() => get(`${keyPath(key)}?count=${COUNT}`));
  if (!data) {
    show(parent, h('a', {class: 'back', href: '#/keys'}, '← All keys'),
        h('h2', {class: 'key-name'}, text(key)), h('p', {class: 'muted'}, 'There is no such key any more.'));
    return;
  }
  const again = () => value(parent, key, session);
  const isWritable = !session.readOnly;

  /** Runs a command that changes the key, says so, and shows the new value. */
  const change = async (...words) => {
    const reply = await attempt(() => command(...words));
    if (reply !== undefined) {
      toast(`${text(key)} is changed`);
      await again();
    }
  };

  const about = [
    h('span', {class: 'badge'}, data.type),
    data.length !== undefined && data.type !== 'string' && `${number(data.length)} elements`,
    data.bytes !== undefined && `${bytes(data.bytes)} of memory`,
    data.tags > 0 && `${data.tags} tag${data.tags === 1 ? '' : 's'}`,
  ].filter(Boolean);
  const ttl = h('input', {
    'aria-label': 'Seconds to live', inputmode: 'decimal', size: 8, disabled: !isWritable,
    value: data.ttl === undefined ? '' : String(Math.round(data.ttl)), placeholder: 'never',
  });
  const tag = h('input', {'aria-label': 'New tag', size: 10, placeholder: 'tag'});
  show(parent,
      h('a', {class: 'back', href: '#/keys'}, '← All keys'),
      h('header', {}, h('h2', {class: 'key-name'}, text(key)),
          isWritable && h('button', {class: 'danger small', onclick: async () => {
            if (await confirm('Delete this key?', h('p', {}, text(key)), 'Delete', true)
                && await attempt(() => remove(keyPath(key)))) {
              toast(`${text(key)} is deleted`);
              location.hash = '#/keys';
            }
          }}, 'Delete')),
      h('p', {class: 'about'}, about.map(part => h('span', {}, part))),
      h('div', {class: 'line'},
          h('form', {onsubmit: event => {
            event.preventDefault();
            const seconds = Number(ttl.value);
            change(...ttl.value.trim() === '' ? ['PERSIST', key] : ['PEXPIRE', key, Math.round(seconds * 1000)]);
          }}, h('label', {}, 'Expires in ', ttl, ' s'),
          data.ttl > 120 && h('span', {class: 'muted'}, `= ${duration(data.ttl)}`),
          isWritable && h('button', {class: 'plain'}, 'Set')),
          isWritable && h('form', {onsubmit: event => {
            event.preventDefault();
            if (tag.value.trim()) {
              change('TAG', key, tag.value.trim());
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
  string(data, key, isWritable, change) {
    if (isBinary(data.value)) {
      return [h('p', {class: 'muted'}, `${number(data.length)} bytes that are no text. `,
          h('a', {href: `${keyPath(key)}?raw`}, 'Download them')), h('pre', {class: 'hex'}, hex(data.value))];
    }
    const pretty = prettyJson(data.value);
    const area = h('textarea', {
      'aria-label': 'Value', spellcheck: 'false', rows: Math.min(24, Math.max(4, (pretty ?? data.value).split('\n').length + 1)),
      readonly: !isWritable || data.cut, value: data.value});
    return h('form', {class: 'edit', onsubmit: event => {
      event.preventDefault();
      change('SET', key, area.value, 'KEEPTTL');
    }}, area,
    h('div', {class: 'line'},
        isWritable && !data.cut && h('button', {class: 'main'}, 'Save'),
        pretty && h('button', {type: 'button', class: 'plain', onclick: () => { area.value = pretty; }}, 'Format JSON'),
        data.cut && h('span', {class: 'muted'}, `The first megabyte of ${bytes(data.length)}. `,
            h('a', {href: `${keyPath(key)}?raw`}, 'Download all'))));
  },

  hash(data, key, isWritable, change) {
    const pairs = Array.isArray(data.value) ? data.value : Object.entries(data.value);
    return table(['Field', 'Value'], pairs.map(([field, content]) => [
      text(field),
      cell(content, isWritable && (now => change('HSET', key, field, now))),
      isWritable && drop(() => change('HDEL', key, field)),
    ]), isWritable && add(['field', 'value'], (field, content) => change('HSET', key, field, content)));
  },

  list(data, key, isWritable, change, offset = 0) {
    return table(['#', 'Element'], data.value.map((item, i) => [
      String(offset + i), cell(item, isWritable && (now => change('LSET', key, offset + i, now))),
      isWritable && drop(() => removeElement(key, offset + i, item, change)),
    ]), isWritable && add(['element'], item => change('RPUSH', key, item)));
  },

  set(data, key, isWritable, change) {
    return table(['Member'], data.value.map(member => [
      text(member), isWritable && drop(() => change('SREM', key, member)),
    ]), isWritable && add(['member'], member => change('SADD', key, member)));
  },

  zset(data, key, isWritable, change) {
    return table(['Member', 'Score'], data.value.map(({member, score}) => [
      text(member), cell(String(score), isWritable && (now => change('ZADD', key, now, member))),
      isWritable && drop(() => change('ZREM', key, member)),
    ]), isWritable && add(['member', 'score'], (member, score) => change('ZADD', key, score, member)));
  },

  stream(data, key, isWritable, change) {
    return table(['Entry', 'Fields'], data.value.map(({id, fields}) => [
      id, h('dl', {}, fields.map(([name, content]) => [h('dt', {}, text(name)), h('dd', {}, text(content))])),
      isWritable && drop(() => change('XDEL', key, id)),
    ]), isWritable && add(['field', 'value'], (field, content) => change('XADD', key, '*', field, content)));
  },
};

const REMOVE_AT = `-- remove one element of a list
if redis.call('LINDEX', KEYS[1], ARGV[1]) ~= ARGV[2] then return redis.error_reply('ERR the list has changed') end
redis.call('LSET', KEYS[1], ARGV[1], ARGV[3])
return redis.call('LREM', KEYS[1], 1, ARGV[3])`;

/** LREM removes the first of equal elements, so a later one needs a script. */
async function removeElement(key, index, element, change) {
  const first = await attempt(() => command('LPOS', key, element));
  await change(...first === index
      ? ['LREM', key, 1, element] : ['EVAL', REMOVE_AT, 1, key, index, element, `removed ${Math.random()}`]);
}

function unknown() {
  return h('p', {class: 'muted'}, 'Only the servers know how to read this type.');
}

function table(names, rows, form) {
  return h('div', {}, h('div', {class: 'scroll'}, h('table', {class: 'list values'},
      h('thead', {}, h('tr', {}, names.map(name => h('th', {}, name)), h('th', {}))),
      h('tbody', {}, rows.map(row => h('tr', {}, row.map(content => h('td', {}, content))))))),
  form);
}

/** Text that becomes a field when it is chosen. */
function cell(content, save) {
  const shown = text(content);
  if (!save || isBinary(content)) {
    return shown;
  }
  const button = h('button', {class: 'cell', title: 'Change', onclick: () => {
    const input = h('textarea', {rows: Math.min(8, shown.split('\n').length), value: shown, 'aria-label': 'New value',
      onkeydown: event => {
        if (event.key === 'Escape') {
          form.replaceWith(button);
          button.focus();
        } else if (event.key === 'Enter' && !event.shiftKey) {
          event.preventDefault();
          save(input.value);
        }
      }});
    const form = h('span', {class: 'line'}, input, h('button', {class: 'main small', onclick: () => save(input.value)}, 'Save'));
    button.replaceWith(form);
    input.focus();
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

function prettyJson(content) {
  if (!/^\s*[{[]/.test(content)) {
    return undefined;
  }
  try {
    return JSON.stringify(JSON.parse(content), null, 2);
  } catch {
    return undefined;
  }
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
