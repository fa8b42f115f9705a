// A JSON document. It stays text all the way: JavaScript's values would round its numbers and sort its names.

import {get, keyPath, newestOnly} from './api.js';
import {attempt, h, show, toast} from './dom.js';
import {editor, formattedJson, isJson} from './editor.js';
import {setDocument} from './edits.js';
import {jsonTree} from './json.js';

/** Draws a document, with a field that shows the matches of a path instead. Only a whole document can be saved. */
export function documentView(data, {key, db}, isWritable, change) {
  const path = h('input', {'aria-label': 'Path', placeholder: '$.items[0]', autocomplete: 'off', spellcheck: 'false'});
  const content = h('div');
  const newest = newestOnly();
  const whole = data.cut ? tooLarge(data, '') : editable(data.value, isWritable, change);

  async function look(wanted) {
    path.value = wanted;
    const part = await attempt(() => newest(() => wanted && get(`${keyPath(key, db)}&path=${encodeURIComponent(wanted)}`)));
    if (part !== undefined) {
      whole.hidden = wanted !== ''; // it keeps what was typed into it
      show(content, part && (part.cut ? tooLarge(part, wanted)
          : part.value === '[]' ? h('p', {class: 'muted'}, 'Nothing matches this path.') : jsonTree(part.value)));
    }
  }

  function tooLarge({paths}, at) {
    return h('div', {},
        h('p', {class: 'muted'}, 'This is too large to be shown or edited here. Choose a part by its path, or ',
            h('a', {href: `${keyPath(key, db)}&raw${at && `&path=${encodeURIComponent(at)}`}`}, 'download it'), '.'),
        h('div', {class: 'line paths'}, paths.map(part => h('button', {class: 'plain small', onclick: () => look(part)}, part))));
  }

  return [
    h('form', {class: 'search', onsubmit: event => {
      event.preventDefault();
      look(path.value.trim());
    }}, path, h('button', {class: 'plain'}, 'Show path')),
    content, whole];
}

function editable(stored, isWritable, change) {
  const formatted = formattedJson(stored) ?? stored;
  const field = editor(formatted, {
    'aria-label': 'Value', spellcheck: 'false', readonly: !isWritable,
    rows: Math.min(16, Math.max(4, formatted.split('\n').length + 1))});
  return h('form', {class: 'edit', onsubmit: event => {
    event.preventDefault();
    return field.content() === formatted
        ? toast('Nothing was edited') : change(event.target, setDocument, stored, field.content());
  }}, isJson(stored) && [jsonTree(stored), h('h3', {}, isWritable ? 'Edit the text' : 'As text')],
  field.area,
  isWritable && h('div', {class: 'line'}, h('button', {class: 'main'}, 'Save')));
}
