// Keys by prefix, search, and one key's value.

import {post} from './api.js';
import {attempt, confirm, h, mayDiscardEdits, plural, show, text, toast} from './dom.js';
import {keySearch} from './found.js';
import {prefixes} from './prefixes.js';
import {value} from './value.js';

/** Reads a key in the page's address: perhaps db=N/, then its name, or base64=… for bytes that are no text. */
function keyOf(rest) {
  const [, db, isEncoded, name] = /^(?:db=(\d+)\/)?(base64=)?(.*)$/.exec(rest);
  const decoded = decodeURIComponent(name);
  return {db: Number(db ?? 0), key: isEncoded && decoded ? {base64: decoded} : decoded};
}

/** Keeps each login's search while a key or another page is shown. */
const browsers = new WeakMap();

export function keys(page, session, rest) {
  if (!browsers.has(session)) {
    browsers.set(session, browser(session));
  }
  return browsers.get(session)(page, rest);
}

/** Returns a function that shows the list or a key in a page, and returns a function that ends it. */
function browser(session) {
  /** Where the window was scrolled to when the list was left, and whether that was for one of its keys. */
  let listTop = 0;
  let isAtListedKey = false;
  const search = keySearch(session, match => invalidate({match}, `All keys that match ${text(match)}`));
  const list = h('section', {class: 'card'}, search.elements);
  const kinds = session.may('SCAN') && prefixes(
      async (pattern, db) => {
        if (await mayDiscardEdits()) {
          if (!list.isConnected) {
            element.lastChild.replaceWith(list);
            history.pushState(null, '', '#/keys');
          }
          attempt(() => search.findPrefix(pattern, db));
        }
      },
      session.may('INVALIDATE') && h('button', {class: 'plain', onclick: invalidateTag}, 'Invalidate a tag …'));
  const element = h('div', {class: 'columns keys-columns'});

  async function invalidate(request, what) {
    const preview = await attempt(() => post('v1/invalidate', {...request, preview: true}));
    if (!preview) {
      return;
    }
    const count = `${preview.exact ? '' : 'about '}${plural(preview.keys, 'key')}`;
    const body = [
      h('p', {}, what, ' will be deleted: ', h('strong', {}, count),
          preview.databases.some(db => db > 0)
              && ` in ${preview.databases.length > 1 ? 'databases' : 'database'} ${preview.databases.join(', ')}`, '.'),
      h('ul', {class: 'examples'}, preview.examples.map(key => h('li', {}, text(key)))),
      preview.keys > preview.examples.length && h('p', {class: 'muted'}, 'and others'),
    ];
    if (preview.keys === 0 && preview.exact) {
      await confirm('Nothing to delete', h('p', {}, `${what}: there are none.`));
    } else if (await confirm('Delete these keys?', body, `Delete ${count}`, true)
        && await attempt(() => post('v1/invalidate', request))) {
      toast(`${what}: deleted`);
      setTimeout(kinds.refresh, 500);
      isAtListedKey = false;
      if (list.isConnected) {
        search.find();
      } else {
        location.hash = '#/keys';
      }
    }
  }

  async function invalidateTag() {
    const input = h('input', {name: 'tag', 'aria-label': 'Tag', placeholder: 'news', autocomplete: 'off',
      required: true, pattern: '.*\\S.*'});
    if (await confirm('Invalidate a tag', [h('p', {}, 'All keys with this tag will be invalidated, in all databases.'), input], 'Preview')) {
      await invalidate({tags: [input.value.trim()]}, `Keys with the tag ${text(input.value.trim())}`);
    }
  }

  return (page, rest) => {
    const isBack = isAtListedKey && !rest;
    const at = rest && keyOf(rest);
    const right = at ? h('section', {class: 'card'}) : list;
    isAtListedKey = at && search.has(at);
    show(element, kinds?.element, right);
    show(page, element);
    if (kinds && !isAtListedKey) {
      kinds.refresh();
    }
    if (at) {
      scrollTo(0, 0);
      value(right, at, data => search.update(at, data));
    } else if (isBack) {
      scrollTo(0, listTop);
    } else {
      search.find();
    }
    return () => {
      listTop = list.isConnected ? scrollY : listTop;
      isAtListedKey &&= location.hash.startsWith('#/keys');
    };
  };
}
