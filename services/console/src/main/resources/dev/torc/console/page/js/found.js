// The search for keys, and its list.

import {encoded, get, newestOnly, sessionFor} from './api.js';
import {canCreate, newKey, TYPES} from './create.js';
import {bytes, duration, h, isBinary, keyLink, keyPage, plural, show, text} from './dom.js';
import {words} from './quoting.js';

const NATURAL_ORDER = new Intl.Collator('en', {numeric: true});

/** The pattern of what Java's serializer writes before a string, with escapes. The last two bytes are its length. */
const JAVA_STRING = '\\xac\\xed\\x00\\x05t??';

/** Returns the bytes that a text in quotes stands for, as the page shows names with escapes, or else the text. */
function unquoted(typed) {
  try {
    const all = typed.startsWith('"') ? words(typed) : [];
    return all.length === 1 ? all[0] : typed;
  } catch {
    return typed;
  }
}

/**
 * Creates the search. It keeps its results while a key is shown in its place.
 *
 * @param deleteAll gets a pattern whose keys the user wants to delete
 */
export function keySearch(session, deleteAll) {
  const newest = newestOnly();
  const mayList = session.may('SCAN');

  /** The last search: {db, typed, pattern, type}, with the entries by their text and the position of the next page. */
  let shown;
  const list = h('div', {class: 'found'},
      !mayList && h('p', {class: 'muted'}, 'Your user may not list keys (SCAN). Type the name of one.'));
  const input = h('input', {type: 'search', placeholder: mayList ? 'user:* or an exact name' : 'Exact key name',
    'aria-label': 'Find keys', autocomplete: 'off', spellcheck: 'false'});
  const type = h('select', {'aria-label': 'Type of keys', onchange: () => find()},
      h('option', {value: ''}, 'Any type'),
      Object.entries(TYPES).filter(([id]) => id !== 'json').map(([id, about]) => h('option', {value: id}, about.name)));
  const database = h('input', {class: 'database', type: 'number', min: 0, value: 0, required: true,
    'aria-label': 'Database', onchange: () => mayList && form.requestSubmit()});
  const db = () => database.valueAsNumber || 0;
  const form = h('form', {class: 'search', onsubmit: event => {
    event.preventDefault();
    if (mayList) {
      find();
    } else {
      location.hash = keyPage(unquoted(input.value), db());
    }
  }}, input, mayList && type, h('label', {class: 'muted'}, 'DB ', database), h('button', {class: 'main'}, 'Find'),
  canCreate(session) && h('button', {type: 'button', class: 'plain', onclick: () => newKey(session, db())}, 'New key …'));

  function find() {
    const typed = input.value;
    return load({db: db(), typed, pattern: unquoted(typed.trim()) || '*', type: type.value, entries: new Map()});
  }

  /** Adds a page to a search. A name with brackets or backslashes does not match itself, so it is looked up too. */
  async function load(search) {
    const names = search.next || !search.typed ? [] : [search.typed, search.pattern];
    const isName = !isBinary(search.pattern) && !/[*?[\\]/.test(search.pattern);
    let page;
    try {
      page = await newest(async () => {
        const found = await get(`v1/keys?count=100&db=${search.db}&match=${encoded(search.pattern)}`
            + `${search.type && `&type=${search.type}`}&next=${search.next ?? ''}`
            + names.map(name => `&exact=${encoded(name)}`).join(''));
        const isMissing = isName && !search.type && found.keys.length === 0 && found.exact?.length === 0;
        return {...found, rights: isMissing && await sessionFor(search.pattern, search.db)};
      });
    } catch (error) {
      shown = undefined;
      show(list, h('div', {class: 'notice bad', role: 'alert'}, error.message));
    }
    if (page) {
      page.exact?.forEach(entry => search.entries.set(text(entry.key), entry));
      page.keys.forEach(entry => search.entries.set(text(entry.key), {...entry, isMatch: true}));
      shown = {...search, isName, rights: page.rights, next: isName && search.entries.size > 0 ? undefined : page.next};
      draw();
    }
  }

  function summary(matches, named) {
    const {pattern, next, isName, rights} = shown;
    if (matches + named === 0) {
      return rights && !rights.may('TYPE') ? 'Your user may not read a key of this name.'
          : `No key ${shown.type && 'of this type '}${isName ? 'has this name' : 'matches'}${next && !isName ? ' so far' : ''}.`;
    }
    return isName || matches === 0 ? `${plural(matches + named, 'key has', 'keys have')} this name.`
        : `${next ? 'At least ' : ''}${plural(matches, 'key matches', 'keys match')} ${text(pattern)}`
          + (named > 0 ? `, and ${plural(named, 'has', 'have')} this name` : '');
  }

  function draw() {
    const {pattern, next, isName, rights} = shown;
    // SCAN returns keys in hash order. This puts user:2 before user:10.
    const entries = [...shown.entries].sort(([one], [other]) => NATURAL_ORDER.compare(one, other)).map(([, entry]) => entry);
    const matches = entries.filter(entry => entry.isMatch).length;
    show(list,
        h('header', {}, h('p', {class: 'muted'}, summary(matches, entries.length - matches)),
            // A pattern deletes keys of all types, so it would delete more than a list of one type shows.
            session.may('INVALIDATE') && pattern !== '*' && matches > 0 && !isName && !shown.type
                && h('button', {class: 'danger small', onclick: () => deleteAll(pattern)}, 'Delete them all …'),
            rights && canCreate(rights)
                && h('button', {class: 'plain', onclick: () => newKey(rights, shown.db, pattern)}, 'Create it …')),
        entries.length > 0 && h('div', {class: 'scroll'}, h('table', {class: 'list'},
            h('thead', {}, h('tr', {}, ['Key', 'Type', 'Expires in', 'Memory'].map((name, i) => h('th', {class: i > 1 && 'number'}, name)))),
            h('tbody', {}, entries.map(entry => h('tr', {},
                h('td', {class: 'name'}, keyLink(entry.key, shown.db)), h('td', {}, entry.type),
                h('td', {class: 'number'}, entry.ttl === undefined ? '–' : duration(entry.ttl)),
                h('td', {class: 'number'}, entry.bytes === undefined ? '' : bytes(entry.bytes))))))),
        next && !isName && h('button', {class: 'plain more', onclick: () => load(shown)}, 'Show more'));
  }

  return {
    elements: [form, list],

    /** Searches again for what is typed. */
    find: () => mayList && find(),

    /** Searches for a prefix's pattern. A prefix omits the header of Java's serializer, so that is tried next. */
    async findPrefix(pattern, inDatabase) {
      const plain = text(pattern);
      input.value = plain;
      database.value = inDatabase;
      type.value = '';
      await find();
      if (pattern !== '*' && shown?.typed === plain && shown.entries.size === 0) {
        const serialized = `"${JAVA_STRING}${pattern.replace(/["\\]/g, '\\$&')}"`;
        const probe = await get(`v1/keys?count=1&db=${inDatabase}&match=${encoded(unquoted(serialized))}`);
        if (probe.keys.length > 0 && input.value === plain) {
          input.value = serialized;
          await find();
        }
      }
    },

    /** Whether the list has a key, and so is worth going back to. */
    has({key, db: inDatabase}) {
      return shown?.db === inDatabase && shown.entries.has(text(key));
    },

    /** Takes the news of a listed key: its description, or undefined if it is gone. */
    update(at, data) {
      if (this.has(at)) {
        const name = text(at.key);
        if (data) {
          shown.entries.set(name, {...shown.entries.get(name), type: data.type, ttl: data.ttl, bytes: data.bytes});
        } else {
          shown.entries.delete(name);
        }
        draw();
      }
    },
  };
}
