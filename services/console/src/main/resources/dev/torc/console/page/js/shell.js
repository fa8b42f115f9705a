// A command line with completion and the servers' own help.

import {get, post} from './api.js';
import {confirm, h, plural, show} from './dom.js';
import {formatted, words} from './quoting.js';

const LINES_MAX = 200;
const DANGEROUS = /^(flushall|flushdb|shutdown|debug|config (set|rewrite)|acl (setuser|deluser)|invalidate (all|match)|swapdb|keys|script flush|function flush)\b/i;

/** Says which of a cluster's nodes a command without a key was sent to. */
function reach({nodes, otherNodes, missedNodes = []}) {
  if (otherNodes > 0) {
    return `Sent only to ${nodes[0]}, not to the ${plural(otherNodes, 'other node')}`;
  }
  const missed = missedNodes.length > 0 ? `. Unavailable, and so left out: ${missedNodes.join(', ')}` : '';
  return (nodes?.length > 1 || missed) && `Sent to ${plural(nodes.length, 'node')}: ${nodes.join(', ')}${missed}`;
}

export function shell(page, session) {
  let docs = [];
  let chosen = 0;
  let asked = [];
  let at = 0;
  const log = h('div', {class: 'log', role: 'log', tabindex: 0});
  const input = h('input', {
    class: 'prompt', autocomplete: 'off', autocapitalize: 'off', spellcheck: 'false', 'aria-label': 'Command',
    placeholder: 'GET key', role: 'combobox', 'aria-expanded': 'false', 'aria-controls': 'choices'});
  const choices = h('ul', {id: 'choices', class: 'choices', role: 'listbox', hidden: true});
  const help = h('aside', {class: 'card help', 'aria-live': 'polite'}, h('p', {class: 'muted'}, 'Type a command: its help appears here.'));
  const form = h('form', {class: 'console-line', onsubmit: event => {
    event.preventDefault();
    run(input.value);
  }}, h('span', {'aria-hidden': 'true'}, '›'), input, choices);
  show(page, h('div', {class: 'columns shell-columns'}, h('section', {class: 'card terminal'}, log, form), help));

  const matches = () => {
    const typed = input.value.trimStart().toUpperCase();
    return typed ? docs.filter(doc => doc.name.startsWith(typed) && doc.name !== typed).slice(0, 8) : [];
  };

  function explain() {
    const typed = `${input.value.trimStart().toUpperCase()} `;
    const found = docs.filter(doc => typed.startsWith(`${doc.name} `)).sort((a, b) => b.name.length - a.name.length)[0]
        ?? matches()[chosen];
    show(help, found
        ? [h('h2', {}, found.name), h('p', {}, found.summary), h('pre', {}, found.syntax),
          h('p', {class: 'muted'}, [found.complexity, found.since && `since ${found.since}`].filter(Boolean).join(', '))]
        : h('p', {class: 'muted'}, 'Type a command: its help appears here.'));
  }

  function suggest() {
    const found = matches();
    chosen = Math.min(chosen, Math.max(0, found.length - 1));
    choices.hidden = found.length === 0;
    input.setAttribute('aria-expanded', String(found.length > 0));
    show(choices, found.map((doc, i) => h('li', {role: 'option', 'aria-selected': String(i === chosen),
      onmousedown: event => {
        event.preventDefault();
        take(doc);
      }}, h('strong', {}, doc.name), h('span', {}, doc.summary))));
    explain();
  }

  function take(doc) {
    input.value = `${doc.name} `;
    suggest();
  }

  input.addEventListener('input', () => {
    chosen = 0;
    suggest();
  });
  input.addEventListener('blur', () => { choices.hidden = true; });
  input.addEventListener('keydown', event => {
    const found = matches();
    const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
    if (event.key === 'Tab' && found.length > 0 && !choices.hidden) {
      event.preventDefault();
      take(found[chosen]);
    } else if (event.key === 'Escape') {
      choices.hidden = true;
    } else if (step && found.length > 0 && !choices.hidden) {
      event.preventDefault();
      chosen = (chosen + step + found.length) % found.length;
      suggest();
    } else if (step && asked.length > 0) {
      event.preventDefault();
      at = Math.min(asked.length, Math.max(0, at + step));
      input.value = asked[at] ?? '';
      choices.hidden = true;
      explain();
    }
  });

  function print(kind, content, detail) {
    log.append(h('div', {class: kind}, content, detail && h('small', {}, detail)));
    while (log.children.length > LINES_MAX) {
      log.firstChild.remove();
    }
    log.scrollTop = log.scrollHeight;
  }

  async function run(line) {
    if (!line.trim()) {
      return;
    }
    asked = [...asked.filter(known => known !== line), line].slice(-LINES_MAX);
    at = asked.length;
    choices.hidden = true;
    let command;
    try {
      command = words(line);
    } catch (error) {
      print('asked', line);
      print('error', error.message);
      return;
    }
    if (DANGEROUS.test(command.join(' ')) && !await confirm('Run this command?',
        [h('pre', {}, line), h('p', {}, session.environment ? `This is ${session.environment}. ` : '',
            'It can change or slow down everything.')], 'Run it', true)) {
      return;
    }
    input.value = '';
    print('asked', line);
    try {
      const answer = await post('v1/command', {command, typed: true});
      const note = reach(answer);
      print('reply', [formatted(command, answer.reply), note && h('p', {class: 'reach'}, note)], !note && answer.node);
    } catch (error) {
      print('error', error.message);
    }
    input.focus();
  }

  get('v1/commands').then(found => {
    docs = found.sort((a, b) => a.name < b.name ? -1 : 1);
    suggest();
  }).catch(() => {}); // the command line works without completion
  input.focus();
}
