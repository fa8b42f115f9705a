// Keys by prefix as a tree, search, and one key's value.

import {get, post, sessionFor} from './api.js';
import {attempt, bytes, confirm, duration, h, isBinary, keyLink, number, percent, plural, show, text, toast} from './dom.js';
import {canCreate, newKey, TYPES} from './create.js';
import {value} from './value.js';

/** A key in the page's address: its name, or base64=… for bytes that are no text. */
function keyOf(rest) {
  if (rest.startsWith('base64=')) {
    return {base64: decodeURIComponent(rest.slice(7))};
  }
  return decodeURIComponent(rest);
}

const NATURAL_ORDER = new Intl.Collator('en', {numeric: true});

/** Sorts table rows by key, with user:2 before user:10. SCAN returns keys in hash order. */
function byKey(rows) {
  return rows.sort((one, other) => NATURAL_ORDER.compare(one.cells[0].textContent, other.cells[0].textContent));
}

export function keys(page, session, rest) {
  const tree = h('div', {class: 'tree scroll'}, h('p', {class: 'muted'}, 'Sampling keys …'));
  const list = h('div', {class: 'found'});
  const search = h('input', {
    type: 'search', placeholder: 'user:* or an exact name', 'aria-label': 'Find keys', autocomplete: 'off', spellcheck: 'false'});
  const type = h('select', {'aria-label': 'Type of keys', onchange: () => find(search.value.trim())},
      h('option', {value: ''}, 'Any type'),
      Object.entries(TYPES).filter(([id]) => id !== 'json').map(([id, about]) => h('option', {value: id}, about.name)));
  const form = h('form', {class: 'search', onsubmit: event => {
    event.preventDefault();
    if (session.may('SCAN')) {
      find(search.value.trim());
    } else {
      location.hash = `#/keys/${encodeURIComponent(search.value)}`;
    }
  }}, search, session.may('SCAN') && type, h('button', {class: 'main'}, 'Find'),
  canCreate(session) && h('button', {type: 'button', class: 'plain', onclick: () => newKey(session)}, 'New key …'));
  const right = h('section', {class: 'card'}, form, list);
  show(page, h('div', {class: 'columns keys-columns'},
      h('section', {class: 'card'},
          h('header', {}, h('h2', {}, 'Kinds of keys'),
              h('button', {class: 'plain', onclick: () => sample()}, 'Refresh'),
              session.may('INVALIDATE') && h('button', {class: 'plain', onclick: () => invalidateTags()}, 'Invalidate a tag …')),
          tree),
      right));

  async function sample() {
    const found = await attempt(() => get('v1/prefixes'));
    if (!found) {
      return;
    }
    const all = found.groups.reduce((sum, group) => sum + group.bytes, 0) || 1;
    show(tree, found.groups.length === 0
        ? h('p', {class: 'muted'}, 'There are no keys yet.')
        : [h('p', {class: 'muted'},
            plural(found.keys, 'key'),
            found.estimated && `. Figures with ≈ are estimated from ${number(found.samples)} of them.`),
        h('div', {class: 'row head'}, ['Name', 'Keys', 'Memory', 'Expire'].map(name => h('span', {}, name))),
        found.groups.map(group => branch(group, all, 0))]);
  }

  function branch(group, all, depth) {
    const part = group.bytes / all;
    const about = group.estimated && '≈\u00a0';
    const row = h('span', {class: 'row', style: {'--depth': depth}},
        h('button', {class: 'name', title: `Show ${group.pattern}`, onclick: event => {
          event.preventDefault();
          search.value = group.pattern;
          find(group.pattern);
        }}, group.name.split(/(\*)/).map(part => part === '*' ? h('em', {}, part) : part)),
        h('span', {}, about, number(group.keys)),
        h('span', {class: 'share'}, h('i', {style: {width: `${Math.max(1, 100 * part)}%`}}), about, bytes(group.bytes)),
        h('span', {title: group.ttl === undefined ? 'no key expires' : `half of them within ${duration(group.ttl)}`},
            group.expiring === 0 ? 'never' : group.expiring === 1 ? duration(group.ttl) : `${percent(group.expiring)}`));
    return group.children?.length
        ? h('details', {open: depth === 0 && part > 0.1}, h('summary', {}, row),
            group.children.map(child => branch(child, all, depth + 1)))
        : h('div', {class: 'leaf'}, row);
  }

  async function find(pattern, next) {
    const wanted = pattern || '*';
    const ofType = type.value && `&type=${type.value}`;
    const found = await attempt(() =>
      get(`v1/keys?count=100&match=${encodeURIComponent(wanted)}${ofType}${next ? `&next=${next}` : ''}`));
    if (!found) {
      return;
    }
    if (list.parentNode !== right) { // a key's value had taken the list's place
      show(right, form, list);
      history.pushState(null, '', '#/keys');
    }
    const isExact = !/[*?[]/.test(wanted);
    const rights = isExact && !ofType && found.keys.length === 0 && await attempt(() => sessionFor(wanted));
    const rows = found.keys.map(entry => h('tr', {},
        h('td', {class: 'name'}, keyLink(entry.key)), h('td', {}, entry.type),
        h('td', {class: 'number'}, entry.ttl === undefined ? '–' : duration(entry.ttl)),
        h('td', {class: 'number'}, entry.bytes === undefined ? '' : bytes(entry.bytes))));
    const more = found.next && h('button', {class: 'plain more', onclick: () => find(pattern, found.next)}, 'Show more');
    if (next && list.querySelector('tbody')) {
      const body = list.querySelector('tbody');
      body.append(...byKey([...body.rows, ...rows]));
      list.querySelector('.more')?.replaceWith(more || h('span'));
      return;
    }
    show(list,
        h('header', {}, h('p', {class: 'muted'}, rows.length === 0
            ? `No key ${ofType && 'of this type '}${isExact ? 'has this name' : 'matches'}${found.next ? ' so far' : ''}.`
            : found.next ? `At least ${plural(rows.length, 'key matches', 'keys match')} ${wanted}`
              : `${plural(rows.length, 'key matches', 'keys match')} ${wanted}`),
        // A pattern deletes keys of all types, so it would delete more than a list of one type shows.
        session.may('INVALIDATE') && wanted !== '*' && rows.length > 0 && !isExact && !ofType
            && h('button', {class: 'danger small', onclick: () => invalidate({match: wanted}, `All keys that match ${wanted}`)},
                'Delete them all …'),
        rights && canCreate(rights) && h('button', {class: 'plain', onclick: () => newKey(rights, wanted)}, 'Create it …')),
        rows.length > 0 && h('div', {class: 'scroll'}, h('table', {class: 'list'},
            h('thead', {}, h('tr', {}, ['Key', 'Type', 'Expires in', 'Memory'].map((name, i) => h('th', {class: i > 1 && 'number'}, name)))),
            h('tbody', {}, byKey(rows)))),
        more);
  }

  async function invalidate(request, what) {
    const preview = await attempt(() => post('v1/invalidate', {...request, preview: true}));
    if (!preview) {
      return;
    }
    const body = [
      h('p', {}, what, ' will be deleted: ', h('strong', {}, `${preview.exact ? '' : 'about '}${plural(preview.keys, 'key')}`), '.'),
      h('ul', {class: 'examples'}, preview.examples.map(key => h('li', {}, text(key)))),
      preview.keys > preview.examples.length && h('p', {class: 'muted'}, 'and others'),
    ];
    if (preview.keys === 0 && preview.exact) {
      await confirm('Nothing to delete', h('p', {}, `${what}: there are none.`));
    } else if (await confirm('Delete these keys?', body, `Delete ${preview.exact ? '' : 'about '}${plural(preview.keys, 'key')}`, true)) {
      if (await attempt(() => post('v1/invalidate', request))) {
        toast(`${what}: deleted`);
        setTimeout(sample, 500);
        find(search.value.trim());
      }
    }
  }

  async function invalidateTags() {
    const input = h('input', {name: 'tag', 'aria-label': 'Tag', placeholder: 'news', autocomplete: 'off'});
    if (await confirm('Invalidate a tag', [h('p', {}, 'All keys with this tag will be invalidated immediately.'), input], 'Preview')
        && input.value.trim()) {
      await invalidate({tags: [input.value.trim()]}, `Keys with the tag ${input.value.trim()}`);
    }
  }

  if (session.may('SCAN')) {
    sample();
  } else {
    right.previousSibling.remove();
    search.placeholder = 'Exact key name';
    show(list, h('p', {class: 'muted'}, 'Your user may not list keys (SCAN). Type the name of one.'));
  }
  if (rest) {
    const key = keyOf(rest);
    search.value = isBinary(key) ? '' : key;
    value(right, key);
  } else if (session.may('SCAN')) {
    find('');
  }
}
