// Where the shield would help, and what its rules have saved.

import {encoded, get, newestOnly, post, remove, repeat} from './api.js';
import {attempt, confirm, duration, h, number, percent, plural, redraw, show, text, toast} from './dom.js';

const USUAL_WITHIN_MS = 2000;

const LOADS = ['Loads', 'SETs that followed a miss'];
const TWICE = ['Loaded twice', 'Loads that ended when another client had stored the key already'];
const LATE = ['SET after a delete', 'Loads that ended after a delete, and so may have stored a stale value'];

/** A table. A column is a name, or for numbers a name and what it means. */
function table(columns, rows) {
  const kind = i => Array.isArray(columns[i]) ? 'number' : undefined;
  return h('div', {class: 'scroll'}, h('table', {class: 'list'},
      h('thead', {}, h('tr', {}, columns.map((column, i) =>
        h('th', {class: kind(i), title: kind(i) && column[1]}, [column].flat()[0])))),
      h('tbody', {}, rows.map(row => h('tr', {}, row.map((content, i) => h('td', {class: kind(i)}, content)))))));
}

function card(title, button, ...content) {
  return h('section', {class: 'card wide', 'aria-label': title}, h('header', {}, h('h2', {}, title), button), content);
}

function code(value) {
  return h('code', {title: text(value)}, text(value));
}

function figures(kind) {
  const waste = count => count === 0 ? '0' : [kind.estimated && '≥ ', number(count),
    !kind.estimated && h('span', {class: 'muted'}, ` (${percent(count / kind.loads)})`)];
  return [code(kind.pattern), [kind.estimated && '≈ ', number(kind.loads)], waste(kind.duplicateLoads), waste(kind.lateSets)];
}

function windowOf(rule) {
  return duration(rule.windowMs / 1000) + (rule.adaptive ? '' : rule.strict ? ', strict' : ', fixed');
}

function introduction() {
  return card('What the shield does', undefined,
      h('p', {}, 'A rule protects matching keys from cache stampedes and stale values, with no change to your application. '
          + 'A missing key is loaded once while other readers wait, and a hot key is refreshed before it expires.'),
      h('p', {}, 'A SET that raced with a delete is dropped. Any other value stored shortly after a change is provisional: '
          + 'it expires or is reloaded when the rule\'s window closes, usually after two seconds.'));
}

export function shield(page) {
  let mayChange;
  const newest = newestOnly();
  const problems = h('div', {class: 'news'});
  const cards = h('div', {class: 'grid'});
  show(page, problems, cards);

  function suggestions(data) {
    const none = data.loads === 0
        ? 'No SET is known to have followed a miss, apart from shielded keys. Run your application, and look again.'
        : `Nothing to suggest after ${plural(data.loads, 'load')} of keys without a rule. `
          + 'A rule would gain nothing: where one is safe, duplicate loads and races are rare. '
          + 'This covers only clients that read at a primary, not at replicas or with local-reads.';
    return card('Where a rule would help', undefined, data.suggestions.length === 0 ? h('p', {class: 'muted'}, none) : [
      table(['Keys', LOADS, TWICE, LATE, 'Command', ''], data.suggestions.map(one => [
        ...figures(one), h('code', {class: 'command'}, one.command),
        h('button', {class: mayChange ? 'main small' : 'plain small', 'aria-label': `Shield ${one.pattern}`,
          onclick: () => mayChange ? add(one) : confirm('Run this', h('pre', {}, one.command))},
        mayChange ? 'Shield …' : 'Show …')])),
      h('p', {class: 'muted'}, 'Shield only what your application can load again.')]);
  }

  function rules(data) {
    return card('Rules', mayChange && h('button', {class: 'plain small', onclick: () => add({})}, 'New rule …'),
        data.rules.length === 0 ? h('p', {class: 'muted'},
            data.problems.length === 0 ? 'No key is shielded.' : 'The nodes that have answered have no rule.') : table([
          'Keys', 'Window', ['Loads', 'Readers that got a miss'],
          ['Saved loads', 'Readers that waited, and got the value of another client\'s load'],
          ['Early refreshes', 'Readers that loaded a key before it expired, while all others got the value'],
          ['Dropped SETs', 'Values that were not kept, because they may be older than a delete'],
          ['Provisional', 'Values stored shortly after a change, which expire when the window closes'],
          ['Slow loads', 'Loads that took longer than the window'],
          ['Wasted waits', 'Readers that waited, and still had to load'], '',
        ], data.rules.map(rule => [
          code(rule.pattern), windowOf(rule),
          ...[rule.loads, rule.savedLoads, rule.earlyRefreshes, rule.droppedSets, rule.provisionalSets, rule.slowLoads,
            rule.vainWaits].map(number),
          rule.source === 'setting' ? h('span', {class: 'muted'}, 'from the settings')
              : mayChange && h('button', {class: 'drop', title: 'Remove', 'aria-label': `Remove ${text(rule.pattern)}`,
                onclick: () => drop(rule)}, '×')])));
  }

  function leftOut(data) {
    return data.leftOut.length > 0 && card('Not suggested', undefined,
        table(['Keys', LOADS, TWICE, LATE, 'Why'], data.leftOut.map(one =>
          [...figures(one), h('div', {class: 'reason'}, one.reason)])));
  }

  async function add({pattern = '', withinMs = USUAL_WITHIN_MS, strict = false, command}) {
    const keys = h('input', {name: 'pattern', value: pattern, required: true, pattern: '.*\\S.*', placeholder: 'product:*',
      spellcheck: 'false'});
    const within = h('input', {name: 'within', type: 'number', min: 10, max: 600000, placeholder: 'automatic',
      value: withinMs === USUAL_WITHIN_MS ? '' : withinMs});
    const isStrict = h('input', {name: 'strict', type: 'checkbox', checked: strict});
    const form = h('div', {class: 'rule'},
        h('label', {}, 'Keys', keys),
        h('label', {}, 'Fixed window in milliseconds: drops every suspect SET, which can cost many loads', within),
        h('label', {class: 'check'}, isStrict, 'Strict: after each delete, keep no SET for that time'),
        h('p', {class: 'muted'}, 'A reader of these keys may get an early miss or wait, and a late SET is dropped. '
            + 'So the pattern must cover no session, lock or counter.'),
        command && h('pre', {}, command));
    if (!await confirm('Shield these keys?', form, 'Shield')) {
      return;
    }
    const rule = {pattern: keys.value.trim(), withinMs: within.valueAsNumber || undefined, strict: isStrict.checked};
    await attempt(async () => {
      const old = (await get('v1/shield')).rules.find(other => other.pattern === rule.pattern);
      if (!old || await confirm('Replace the rule?',
          h('p', {}, code(rule.pattern), ` has a rule already. Its window is ${windowOf(old)}.`), 'Replace', true)) {
        await post('v1/shield', rule);
        toast(old ? `The rule ${text(rule.pattern)} is replaced` : `${text(rule.pattern)} is shielded`);
        await load();
      }
    });
  }

  async function drop(rule) {
    const name = text(rule.pattern);
    const reply = await confirm('Remove this rule?',
        h('p', {}, `The keys ${name} then behave as in Redis, unless another rule covers them.`), 'Remove', true)
        && await attempt(() => remove(`v1/shield?pattern=${encoded(rule.pattern)}`));
    if (reply) {
      toast(`The rule ${name} ${reply.removed ? 'is removed' : 'was gone already'}`);
      await load();
    }
  }

  async function load() {
    let data;
    try {
      data = await newest(() => get(mayChange === undefined ? 'v1/shield?rights' : 'v1/shield'));
    } catch (error) {
      show(problems, h('div', {class: 'notice bad'}, error.message));
    }
    if (!data) {
      return;
    }
    mayChange ??= data.mayChange;
    const warnings = [...data.problems, ...data.rules.flatMap(rule => rule.warnings)];
    show(problems, warnings.map(problem => h('div', {class: 'notice warm'}, problem)));
    redraw(cards, introduction(), suggestions(data), rules(data), leftOut(data));
  }

  return repeat(load, 5);
}
