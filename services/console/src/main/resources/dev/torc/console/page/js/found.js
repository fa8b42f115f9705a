// The search for keys, and its list.

import {encoded, get, newestOnly, sessionFor} from './api.js';
import {canCreate, newKey, TYPES} from './create.js';
import {bytes, duration, h, isBinary, keyLink, keyPage, number, plural, show, text} from './dom.js';
import {unquoted} from './quoting.js';

const NATURAL_ORDER = new Intl.Collator('en', {numeric: true});

/** The pattern of what Java's serializer writes before a string, with escapes. The last two bytes are its length. */
const JAVA_STRING = '\\xac\\xed\\x00\\x05t??';

/**
 * Creates the search. It keeps its results while a key is shown in its place.
 *
 * @param deleteAll gets a pattern whose keys the user wants to delete
 */
export function keySearch(session, deleteAll) {
  const newest = newestOnly();
  const mayList = session.may('SCAN');

  /**
   * The last search: {db, typed, pattern, type}, with the entries by their text. `pending` has the patterns that are
   * not scanned to their end, and `next` is the position in the first of them.
   */
  let shown;

  /** The prefix that was clicked last: {typed, serialized}. */
  let prefix;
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
    const pattern = typed.trim() ? unquoted(typed.trim()) : '*';
    const serialized = prefix?.typed === typed ? prefix.serialized : undefined;
    return load({
      db: db(), typed, pattern, serialized, pending: serialized ? [pattern, serialized] : [pattern], type: type.value,
      entries: new Map()});
  }

  /** Adds a page to a search. A name with brackets or backslashes does not match itself, so it is looked up too. */
  async function load(search) {
    const [scanned, ...later] = search.pending;
    const names = search.isBegun || !search.typed ? [] : [...new Set([search.typed, search.pattern])];
    const isName = !search.serialized && !isBinary(search.pattern) && !/[*?[\\]/.test(search.pattern);
    let page;
    try {
      page = await newest(async () => {
        const found = await get(`v1/keys?count=100&db=${search.db}&match=${encoded(scanned)}`
            + `${search.type && `&type=${search.type}`}&next=${search.next ?? ''}`
            + names.map(name => `&exact=${encoded(name)}`).join(''));
        const isMissing = isName && search.pattern && !search.type && found.keys.length === 0 && found.exact?.length === 0;
        return {...found, rights: isMissing && await sessionFor(search.pattern, search.db)};
      });
    } catch (error) {
      shown = undefined;
      show(list, h('div', {class: 'notice bad', role: 'alert'}, error.message));
    }
    if (!page) {
      return;
    }
    // A text names one key: the one that is displayed so, or else the one with exactly these characters.
    const named = page.exact?.find(entry => text(entry.key) === search.typed) ?? page.exact?.[0];
    if (named) {
      search.entries.set(text(named.key), named);
    }
    for (const entry of isName && named ? [] : page.keys) {
      search.entries.set(text(entry.key), {...entry, isMatch: true, isSerialized: scanned === search.serialized});
    }
    const now = {...search, isBegun: true, isName, rights: page.rights, next: page.next,
      pending: page.next ? search.pending : later};
    if (!page.next && later.length > 0) {
      await load(now);
    } else {
      shown = now;
      draw();
    }
  }

  function summary(entries) {
    const {typed, pattern, next, isName, rights} = shown;
    if (entries.length === 0) {
      return rights && !rights.may('TYPE') ? 'Your user may not read a key of this name.'
          : `No key ${shown.type && 'of this type '}${isName ? 'has this name' : 'matches'}${next && !isName ? ' so far' : ''}.`;
    }
    const matches = entries.filter(entry => entry.isMatch).length;
    const serialized = entries.filter(entry => entry.isSerialized).length;
    if (isName || matches === 0) {
      return `1 key has this name${typed !== typed.trim() && entries[0].key !== typed ? ', without the spaces around it' : ''}.`;
    }
    return `${next ? 'At least ' : ''}${plural(matches, 'key matches', 'keys match')} ${text(pattern)}`
        + (serialized > 0 ? `, ${number(serialized)} of them after the header of Java’s serializer` : '')
        + (entries.length > matches ? ', and 1 has this name' : '');
  }

  function draw() {
    const {pattern, next, isName, rights} = shown;
    // SCAN returns keys in hash order. This puts user:2 before user:10.
    const entries = [...shown.entries].sort(([one], [other]) => NATURAL_ORDER.compare(one, other)).map(([, entry]) => entry);
    const matched = new Set(entries.filter(entry => entry.isMatch).map(entry => entry.isSerialized ? shown.serialized : pattern));
    show(list,
        h('header', {}, h('p', {class: 'muted'}, summary(entries)),
            // A pattern deletes keys of all types, so it would delete more than a list of one type shows.
            session.may('INVALIDATE MATCH') && pattern !== '*' && matched.size === 1 && !isName && !shown.type
                && h('button', {class: 'danger small', onclick: () => deleteAll(...matched)}, 'Delete them all …'),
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

    /** Searches for a prefix's pattern. A prefix also counts the names that begin with the header of Java's serializer. */
    findPrefix(pattern, inDatabase) {
      input.value = text(pattern);
      database.value = inDatabase;
      type.value = '';
      prefix = pattern === '*' ? undefined
          : {typed: input.value, serialized: unquoted(`"${JAVA_STRING}${pattern.replace(/["\\]/g, '\\$&')}"`)};
      return find();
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
