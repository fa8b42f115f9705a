// A JSON document. It stays text all the way: JavaScript's values would round its numbers and sort its names.

import {get, keyPath} from './api.js';
import {attempt, h, show, toast} from './dom.js';
import {editor, formattedJson, isJson} from './editor.js';
import {setDocument} from './edits.js';
import {jsonTree} from './json.js';

/** Draws a document, with a field that shows the matches of a path instead. Only a whole document can be saved. */
export function documentView(data, key, isWritable, change) {
  const path = h('input', {'aria-label': 'Path', placeholder: '$.items[0]', autocomplete: 'off', spellcheck: 'false'});
  const content = h('div');
  const whole = data.cut ? tooLarge(data, '') : editable(data.value, key, isWritable, change);

  async function look(wanted) {
    path.value = wanted;
    if (wanted === '') {
      show(content, whole); // with what was typed into it
      return;
    }
    const part = await attempt(() => get(`${keyPath(key)}?path=${encodeURIComponent(wanted)}`));
    if (part && path.value === wanted) {
      show(content, part.cut ? tooLarge(part, wanted)
          : part.value === '[]' ? h('p', {class: 'muted'}, 'Nothing matches this path.') : jsonTree(part.value));
    }
  }

  function tooLarge({paths}, at) {
    return h('div', {},
        h('p', {class: 'muted'}, 'This is too large to be shown or edited here. Choose a part by its path, or ',
            h('a', {href: `${keyPath(key)}?raw${at && `&path=${encodeURIComponent(at)}`}`}, 'download it'), '.'),
        h('div', {class: 'line paths'}, paths.map(part => h('button', {class: 'plain small', onclick: () => look(part)}, part))));
  }

  show(content, whole);
  return [
    h('form', {class: 'search', onsubmit: event => {
      event.preventDefault();
      look(path.value.trim());
    }}, path, h('button', {class: 'plain'}, 'Show path')),
    content];
}

function editable(stored, key, isWritable, change) {
  const formatted = formattedJson(stored) ?? stored;
  const field = editor(formatted, {
    'aria-label': 'Value', spellcheck: 'false', readonly: !isWritable,
    rows: Math.min(16, Math.max(4, formatted.split('\n').length + 1))});
  return h('form', {class: 'edit', onsubmit: event => {
    event.preventDefault();
    if (field.content() === formatted) {
      toast('Nothing was edited');
    } else {
      change(setDocument, key, stored, field.content());
    }
  }}, isJson(stored) && [jsonTree(stored), h('h3', {}, isWritable ? 'Edit the text' : 'As text')],
  field.area,
  isWritable && h('div', {class: 'line'}, h('button', {class: 'main'}, 'Save')));
}
