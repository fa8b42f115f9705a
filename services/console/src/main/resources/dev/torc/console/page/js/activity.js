// Hot keys, big keys, slow requests and clients of all nodes.

import {encoded, get, newestOnly, post, repeat} from './api.js';
import {unquoted} from './quoting.js';
import {remedies} from './remedies.js';
import {
  attempt, bytes, clock, confirm, duration, h, keyOfAnyDatabase, micros, number, redraw, show, text, toast, word,
} from './dom.js';

/** Wait after a keystroke before the nodes are asked. */
const TYPING_MS = 250;

export function activity(page, session) {
  let typing;
  const newest = newestOnly();
  const filter = h('input', {type: 'search', placeholder: 'Filter all lists', 'aria-label': 'Filter', oninput: () => {
    clearTimeout(typing);
    typing = setTimeout(load, TYPING_MS);
  }});
  const lists = h('div', {class: 'grid'});
  const problems = h('div', {class: 'news'});
  show(page, h('div', {class: 'bar'}, filter), problems, lists);

  function draw(data, wanted) {
    /** @param none what it means that all nodes have answered with an empty list */
    function panel(list, title, none, names, row, isWide, total) {
      const entries = data[list];
      const {matches, complete} = data.lists[list];
      const note = !complete ? 'Nothing is listed, but not all nodes provide this list.'
          : wanted ? 'Nothing matches the filter.' : none;
      return h('section', {class: isWide ? 'card wide' : 'card', 'aria-label': title},
          h('header', {}, h('h2', {}, title), h('span', {class: 'muted'}, !wanted && total || number(matches))),
          entries.length === 0 ? h('p', {class: 'muted'}, note)
              : h('div', {class: 'scroll tall'}, h('table', {class: 'list'},
                  h('thead', {}, h('tr', {}, names.map(name => h('th', {}, name)))),
                  h('tbody', {}, entries.map(entry => h('tr', {}, row(entry).map(content => h('td', {}, content))))))),
          matches > entries.length && h('small', {},
              `${number(entries.length)} of ${number(matches)} are shown. The filter finds the others.`));
    }

    show(problems, data.problems.map(problem => h('div', {class: 'notice warm'}, problem)));
    redraw(lists,
        panel('hotKeys', 'Hot keys', 'No key is known to be used ten times per second.', ['Key', 'Uses', 'Node', ''], entry => [
          keyOfAnyDatabase(entry), `${number(entry.usesPerSecond)}/s`, entry.node,
          h('button', {class: 'plain small', 'aria-label': `What helps with ${text(entry.key)}`,
            onclick: () => remedies(entry)}, 'What helps …')]),
        panel('bigKeys', 'Big keys', 'No big key has been found.', ['Key', 'Memory', 'Node'], entry =>
          [keyOfAnyDatabase(entry), bytes(entry.bytes), entry.node]),
        panel('slow', 'Slow requests', 'The slow log has no request on data.', ['When', 'Took', 'Command', 'Client', 'Node'], entry => [
          clock(entry.at), micros(entry.micros),
          h('code', {title: entry.command.map(word).join(' ')}, entry.command.map(word).join(' ').slice(0, 120)),
          entry.client, entry.node], true),
        panel('clients', 'Clients', 'There are no clients.',
            ['Address', 'User', 'Last command', 'Idle', 'Connected', 'Memory', 'Node', ''], entry => [
              [entry.addr, entry.name ? ` ${entry.name}` : ''], entry.user, entry.cmd, duration(entry.idle), duration(entry.age),
              bytes(entry['tot-mem'] ?? 0), entry.node,
              session.may('CLIENT') && h('button', {class: 'drop', title: 'Disconnect', 'aria-label': `Disconnect ${entry.addr}`,
                onclick: () => disconnect(entry)}, '×')], true,
            `${number(data.primaryConnections)} on primaries, ${number(data.replicaConnections)} on replicas`
                + (data.proxyConnections > 0 ? `, ${number(data.proxyConnections)} on proxies` : '')));
  }

  async function disconnect(client) {
    const answer = await confirm('Disconnect this client?', h('p', {}, `${client.addr} at ${client.node}. Most clients reconnect.`),
        'Disconnect', true)
        && await attempt(() => post('v1/command', {command: ['CLIENT', 'KILL', 'ID', client.id], node: client.node}));
    if (answer) {
      toast(`${client.addr} ${answer.reply > 0 ? 'is disconnected' : 'was gone already'}`);
      await load();
    }
  }

  async function load() {
    const wanted = filter.value.trim();
    let data;
    try {
      data = await newest(() => get(`v1/activity?filter=${encoded(unquoted(wanted))}`));
    } catch (error) {
      show(problems, h('div', {class: 'notice bad'}, error.message));
    }
    if (data) {
      draw(data, wanted);
    }
  }

  return repeat(load, 3);
}
