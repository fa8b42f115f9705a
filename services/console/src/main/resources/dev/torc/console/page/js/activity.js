// Hot keys, big keys, slow requests and clients of all nodes.

import {get, post, repeat} from './api.js';
import {remedies} from './remedies.js';
import {attempt, bytes, clock, confirm, duration, h, keyLink, micros, number, redraw, show, text, toast} from './dom.js';

const SHOWN = 100;

export function activity(page, session) {
  let data;
  const filter = h('input', {type: 'search', placeholder: 'Filter all lists', 'aria-label': 'Filter', oninput: () => draw()});
  const lists = h('div', {class: 'grid'});
  const problems = h('div', {class: 'news'});
  show(page, h('div', {class: 'bar'}, filter), problems, lists);

  function panel(title, note, names, entries, row, isWide, total) {
    const wanted = filter.value.toLowerCase();
    const matching = entries.filter(entry => !wanted || JSON.stringify(entry).toLowerCase().includes(wanted));
    return h('section', {class: isWide ? 'card wide' : 'card', 'aria-label': title},
        h('header', {}, h('h2', {}, title), h('span', {class: 'muted'}, !wanted && total || number(matching.length))),
        matching.length === 0 ? h('p', {class: 'muted'}, note)
            : h('div', {class: 'scroll tall'}, h('table', {class: 'list'},
                h('thead', {}, h('tr', {}, names.map(name => h('th', {}, name)))),
                h('tbody', {}, matching.slice(0, SHOWN).map(entry =>
                  h('tr', {}, row(entry).map(content => h('td', {}, content))))))));
  }

  function draw() {
    if (!data) {
      return;
    }
    show(problems, data.problems.map(problem => h('div', {class: 'notice warm'}, problem)));
    redraw(lists,
        panel('Hot keys', 'No key is used much more than others.', ['Key', 'Uses', 'Node', ''], data.hotKeys, entry => [
          keyLink(entry.key), `${number(entry.usesPerSecond)}/s`, entry.node,
          h('button', {class: 'plain small', 'aria-label': `What helps with ${text(entry.key)}`,
            onclick: () => remedies(entry.key, entry.node)}, 'What helps …')]),
        panel('Big keys', 'No key takes much memory.', ['Key', 'Memory', 'Node'], data.bigKeys, entry =>
          [keyLink(entry.key), bytes(entry.bytes), entry.node]),
        panel('Slow requests', 'No request was slow.', ['When', 'Took', 'Command', 'Client', 'Node'], data.slow, entry => [
          clock(entry.at), micros(entry.micros),
          h('code', {title: entry.command.map(text).join(' ')}, entry.command.map(text).join(' ').slice(0, 120)),
          entry.client, entry.node], true),
        panel('Clients', 'There are no clients.', ['Address', 'User', 'Last command', 'Idle', 'Connected', 'Memory', 'Node', ''],
            data.clients, entry => [
              [entry.addr, entry.name ? ` ${entry.name}` : ''], entry.user, entry.cmd, duration(entry.idle), duration(entry.age),
              bytes(entry['tot-mem'] ?? 0), entry.node,
              session.may('CLIENT') && h('button', {class: 'drop', title: 'Disconnect', 'aria-label': `Disconnect ${entry.addr}`,
                onclick: () => disconnect(entry)}, '×')], true,
            `${number(data.primaryConnections)} on primaries, ${number(data.replicaConnections)} on replicas`));
  }

  async function disconnect(client) {
    if (await confirm('Disconnect this client?', h('p', {}, `${client.addr} at ${client.node}. Most clients reconnect.`),
        'Disconnect', true)
        && await attempt(() => post('v1/command', {command: ['CLIENT', 'KILL', 'ID', client.id], node: client.node}))) {
      toast(`${client.addr} is disconnected`);
    }
  }

  return repeat(async () => {
    try {
      data = await get('v1/activity');
    } catch (error) {
      show(problems, h('div', {class: 'notice bad'}, error.message));
      return;
    }
    draw();
  }, 3);
}
