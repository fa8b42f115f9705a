// What more or less memory would bring: the hit ratio by memory, and why reads miss.

import {get, repeat} from './api.js';
import {UNITS} from './axis.js';
import {bytes, h, plural, redraw, show} from './dom.js';
import {plot} from './plot.js';

/** A smaller change of the hit ratio is within the estimate's error. */
const NOTICEABLE = 0.01;

const WITHOUT_CURVE = {
  few_reads: ['There are too few reads to tell.', 'A server needs about a thousand reads in the last minutes.'],
  few_keys: ['The sample has too few keys to tell.', 'It grows within a minute if the rate of requests allows that.'],
  learning: ['The sample is still learning.', 'Many reads find keys that were stored before it began.'],
  off: ['Keys are not sampled.', 'The setting hit-curve turns the sample on.'],
  unknown: ['No server has an estimate.', ''],
};

const CAUSES = [
  ['evicted', 'Evicted', 'Memory was full. More memory helps.'],
  ['expired', 'Expired', 'The key expired. A longer TTL helps.'],
  ['invalidated', 'Invalidated', 'The key was deleted or invalidated, or the shield dropped its value.'],
  ['first_use', 'First use', 'The key was never stored, or long ago.'],
];

const share = UNITS.share.text;
const at = (curve, percent) => curve.points.find(point => point.percent === percent).hitRatio;

/** Returns "from 81 to 90 %", with a decimal where whole numbers would hide much of the step. */
function step(from, to) {
  const digits = Math.abs(to - from) < 0.03 ? 1 : 0;
  return `from ${(100 * from).toFixed(digits)} to ${(100 * to).toFixed(digits)}\u00a0%`;
}

function more(curve) {
  const today = at(curve, 100);
  if (at(curve, 200) - today >= NOTICEABLE) {
    return `Twice the memory would raise hits ${step(today, at(curve, 200))}.`;
  }
  if (at(curve, 400) - today >= NOTICEABLE) {
    return `It would take four times the memory to raise hits ${step(today, at(curve, 400))}.`;
  }
  return curve.limited && !curve.evicts
      ? `Hits are at ${share(today)}, and nothing is evicted.`
      : `More memory would hardly raise hits. They are at ${share(today)}.`;
}

function less(curve) {
  const today = at(curve, 100);
  if (today - at(curve, 25) < NOTICEABLE) {
    return 'A quarter of the memory would serve these reads as well.';
  }
  return today - at(curve, 50) < NOTICEABLE
      ? 'Half the memory would serve these reads as well.'
      : `Half the memory would lower hits ${step(today, at(curve, 50))}.`;
}

function assumptions(curve, isSum) {
  return [
    `Estimated from ${plural(curve.sampledKeys, 'key')} and the reads of the last minutes.`,
    isSum && 'Memory is that of all primaries together.',
    !curve.limited && 'There is no maxmemory, so today\'s memory is what the data takes.',
    !curve.evicts && 'The policy is noeviction: the curve assumes allkeys-tinylfu, and does not see refused writes.',
    curve.ssd && 'The estimate is rough: it treats the SSD as extra memory.',
  ].filter(Boolean).join(' ');
}

function table(names, rows) {
  return h('div', {class: 'scroll'}, h('table', {class: 'list'},
      h('thead', {}, h('tr', {}, names.map(name => h('th', {}, name)))),
      h('tbody', {}, rows.map(row => h('tr', {}, row.map(content => h('td', {}, content)))))));
}

function causes(curve) {
  const misses = Object.values(curve.misses).reduce((sum, count) => sum + count, 0);
  return [
    h('header', {}, h('h2', {}, 'Why reads miss'),
        h('span', {class: 'muted'}, `${share(1 - curve.hits / curve.reads)} of all reads`)),
    misses === 0 ? h('p', {class: 'muted'}, 'No sampled read has missed.') : CAUSES.map(([cause, name, meaning]) =>
      h('div', {class: `cause ${cause}`},
          h('b', {}, name), h('span', {}, share(curve.misses[cause] / misses)),
          h('div', {class: 'meter'}, h('span', {style: {width: `${100 * curve.misses[cause] / misses}%`}})),
          h('small', {}, meaning))),
  ];
}

/** The estimate reads values, so it runs only on request. */
function compression() {
  const result = h('div', {'aria-live': 'polite'},
      h('p', {class: 'muted'}, 'Torc can compress cold strings, hashes and JSON documents. The estimate reads a sample of up to 10,000 keys.'));
  const row = kind => [
    kind.pattern, kind.keys.toLocaleString('en-US'), bytes(kind.plain_bytes), bytes(kind.compressed_bytes),
    kind.ratio.toFixed(1),
  ];
  const button = h('button', {onclick: async () => {
    button.disabled = true;
    show(result, h('p', {class: 'muted'}, 'Sampling keys and training a dictionary …'));
    try {
      const savings = await get('v1/compression');
      show(result, h('p', {class: 'sentence'}, savings.summary), savings.kinds.length === 0 ? [] : [
        table(['Kind of key', 'Keys', 'Values', 'Compressed', 'Ratio'], [...savings.kinds, savings.total].map(row)),
        h('small', {}, savings.basis),
      ], savings.advice && h('p', {class: 'advice'}, savings.advice));
    } catch (error) {
      show(result, h('div', {class: 'notice bad'}, error.message));
    }
    button.disabled = false;
  }}, 'Estimate');
  return h('section', {class: 'card', 'aria-label': 'Compression'},
      h('header', {}, h('h2', {}, 'What would compression save?'), button), result);
}

export function memory(page) {
  let data;
  let chosen = '';
  const chart = plot('Hit ratio by memory');
  const problems = h('div', {class: 'news'});
  const subject = h('span', {class: 'muted'});
  const answer = h('div', {class: 'answer'}, h('p', {class: 'muted'}, 'Asking the servers …'));
  const basis = h('small', {});
  const why = h('section', {class: 'card', 'aria-label': 'Why reads miss', hidden: true});
  const nodes = h('section', {class: 'card', 'aria-label': 'Nodes', hidden: true});
  chart.element.hidden = true;
  show(page, problems,
      h('div', {class: 'memory-columns'},
          h('section', {class: 'card'},
              h('header', {}, h('h2', {}, 'Would more memory help?'), subject), answer, chart.element, basis),
          why),
      nodes, compression());

  function drawCurve(curve) {
    const isOk = curve.status === 'ok';
    const isSum = curve === data && data.nodes.length > 1;
    chart.element.hidden = why.hidden = basis.hidden = !isOk;
    subject.textContent = isSum ? 'all nodes' : curve.node ?? '';
    const [first, second] = isOk ? [more(curve), less(curve)] : WITHOUT_CURVE[curve.status] ?? WITHOUT_CURVE.unknown;
    show(answer, h('p', {class: 'sentence'}, first), h('p', {class: 'muted'}, second));
    if (!isOk) {
      return;
    }
    basis.textContent = assumptions(curve, isSum);
    show(why, causes(curve));
    chart.draw({
      x: {
        unit: {...UNITS.bytes, text: size => `${bytes(size)}, ${Math.round(100 * size / curve.memory)} % of today`},
        from: curve.memory / 4, to: curve.memory * 4, isLog: true,
        ticks: [0.25, 0.5, 1, 2, 4].map(factor => factor * curve.memory),
      },
      y: {unit: UNITS.share},
      series: [{name: 'Hits', isFilled: true, points: curve.points.map(point => [point.memory, point.hitRatio])}],
      marks: [{x: curve.memory, label: 'today'}],
    });
  }

  function nodeRow(curve) {
    const node = curve.node ?? '';
    return [
      h('button', {class: 'plain small', 'aria-pressed': String(node === chosen), onclick: () => {
        chosen = node;
        draw();
      }}, node || 'All nodes'),
      node && (curve.primary ? 'primary' : 'replica'),
      curve.limited ? `${bytes(curve.used)} of ${bytes(curve.memory)}` : bytes(curve.used),
      data.reads ? share(curve.reads / data.reads) : '–',
      ...[50, 100, 200, 400].map(percent => curve.status === 'ok' ? share(at(curve, percent)) : '–'),
    ];
  }

  function draw() {
    show(problems, data.problems.map(problem => h('div', {class: 'notice warm'}, problem)));
    drawCurve(data.nodes.find(curve => curve.node === chosen) ?? data);
    nodes.hidden = data.nodes.length < 2;
    redraw(nodes, h('header', {}, h('h2', {}, 'Nodes')),
        table(['Node', 'Role', 'Memory', 'Reads', 'Hits with half', 'Hits today', 'With twice', 'With four times'],
            [data, ...data.nodes].map(nodeRow)));
  }

  return repeat(async () => {
    try {
      data = await get('v1/memory');
    } catch (error) {
      show(problems, h('div', {class: 'notice bad'}, error.message));
      return;
    }
    draw();
  }, 3);
}
