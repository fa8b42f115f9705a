// Calls node-redis's methods for JSON, Bloom filters and search, and prints each wrong result.
// Arguments: port, "cluster" or "single", protocol, and a key that one command may name together with "a".
const { inspect, isDeepStrictEqual } = require('node:util');
const { createClient, createCluster } = require('redis');

const [port, kind, protocol, second] = process.argv.slice(2);

async function check(call, expected) {
  const result = await call().catch((error) => error.message);
  const plain = JSON.parse(JSON.stringify(result)); // maps come as objects without a prototype
  if (expected instanceof RegExp ? !expected.test(plain) : !isDeepStrictEqual(plain, expected)) {
    console.log(`${call}: ${inspect(plain)} (expected: ${inspect(expected)})`);
  }
}

async function documents(json) {
  const document = { name: 'Ann', n: 30, ok: true, tags: ['x'], box: { n: 'one', tags: 0 } };
  const both = [{ key: 'a', path: '$', value: document }, { key: second, path: '$', value: { n: 7 } }];
  await check(() => json.mSet(both), 'OK');
  await check(() => json.get('a'), document);
  await check(() => json.set('a', '$', 1, { condition: 'NX' }), null);
  await check(() => json.set('a', '$.name', 'Ève', { condition: 'XX' }), 'OK');
  await check(() => json.get('a', { path: ['$.name', '$..n'] }), { '$.name': ['Ève'], '$..n': [30, 'one'] });
  await check(() => json.mGet(['a', '{a}missing', second], '$..n'), [[30, 'one'], null, [7]]);
  await check(() => json.type('a', { path: '$..n' }), ['integer', 'string']);
  await check(() => json.type('{a}missing'), null);

  await check(() => json.toggle('a', '$.ok'), [0]);
  await check(() => json.numIncrBy('a', '$..n', 1), [31, null]);
  await check(() => json.numMultBy('a', '$..n', 0.5), [15.5, null]);
  await check(() => json.strAppend('a', 's', { path: '$..n' }), [null, 4]);
  await check(() => json.strLen('a', { path: '.box.n' }), 4);

  await check(() => json.arrAppend('a', '$..tags', 1, true, 'y'), [4, null]);
  await check(() => json.arrInsert('a', '$..tags', 1, { m: null }), [5, null]);
  await check(() => json.arrIndex('a', '$..tags', true), [3, null]);
  await check(() => json.arrIndex('a', '.tags', true, { range: { start: 1, stop: 3 } }), -1);
  await check(() => json.arrPop('a', { path: '$..tags' }), ['y', null]);
  await check(() => json.arrPop('a', { path: '.tags', index: 0 }), 'x');
  await check(() => json.arrTrim('a', '$..tags', 1, 2), [2, null]);
  await check(() => json.arrLen('a', { path: '$..tags' }), [2, null]);

  await check(() => json.merge('a', '$.box', { tags: null, m: 2 }), 'OK');
  await check(() => json.objKeys('a', { path: '$.box' }), [['n', 'm']]);
  await check(() => json.objLen('a'), 5);
  await check(() => json.debugMemory('a'), /^[1-9]\d+$/);
  await check(() => json.clear('a', { path: '$.box' }), 1);
  await check(() => json.forget('a', { path: '$..n' }), 1);
  await check(() => json.get('a'), { name: 'Ève', ok: false, tags: [1, true], box: {} });
  await check(() => json.del('a'), 1);
  await check(() => json.get('a'), null);
}

async function filters(bf) {
  await check(() => bf.reserve('ids', 0.0001, 2, { EXPANSION: 4 }), 'OK');
  await check(() => bf.reserve('ids', 0.01, 10), 'ERR item exists');
  await check(() => bf.add('ids', '1'), true);
  await check(() => bf.mAdd('ids', ['1', '2']), [false, true]);
  await check(() => bf.insert('ids', ['2', '3'], { NOCREATE: true }), [false, true]);
  await check(() => bf.exists('ids', '3'), true);
  await check(() => bf.mExists('ids', ['1', '4']), [true, false]);
  await check(() => bf.card('ids'), 3);
  await check(() => bf.info('ids'), {
    Capacity: 10, Size: 85, 'Number of filters': 2, 'Number of items inserted': 3, 'Expansion rate': 4,
  });
  await check(() => bf.insert('one', '1', { CAPACITY: 1, ERROR: 0.0001, NONSCALING: true }), [true]);
  await check(() => bf.add('one', '2'), 'ERR non scaling filter is full');
  await check(() => bf.scanDump('ids', 0), /DUMP and RESTORE/);
  await check(() => bf.loadChunk('ids', 1, 'x'), /DUMP and RESTORE/);
}

async function search(client) {
  const { ft, json } = client;
  const vector = { type: 'VECTOR', ALGORITHM: 'FLAT', TYPE: 'FLOAT32', DIM: 1, DISTANCE_METRIC: 'L2', AS: 'v' };
  await check(() => ft.create('i', { '$.c': { type: 'TAG', AS: 'c' }, '$.v': vector }, { ON: 'JSON' }), 'OK');
  await json.set('a', '$', { c: 'red', v: [3] });
  await json.set('b', '$', { c: 'red', v: [1] });
  const page = { total: 2, documents: [{ id: 'b', value: { c: 'red', v: [1] } }], warnings: [] };
  await check(() => ft.search('i', '@c:{red}', { LIMIT: { from: 1, size: 1 } }), page);
  await check(() => ft.searchNoContent('i', '@c:{red}'), { total: 2, documents: ['a', 'b'], warnings: [] });
  const nearest = { total: 1, documents: [{ id: 'b', value: { d: '1' } }], warnings: [] };
  await check(() => ft.search('i', '*=>[KNN 1 @v $q AS d]', { PARAMS: { q: Buffer.alloc(4) }, RETURN: 'd' }), nearest);
  const STEPS = [{ type: 'GROUPBY', properties: '@c', REDUCE: { type: 'COUNT', AS: 'k' } }];
  const groups = { total: 1, results: [{ c: 'red', k: '2' }], warnings: [] };
  await check(() => ft.aggregate('i', '@c:{red}', { STEPS }), groups);
}

async function main() {
  const url = `redis://127.0.0.1:${port}`;
  const RESP = Number(protocol);
  const client = kind === 'cluster' ? createCluster({ rootNodes: [{ url }], RESP }) : createClient({ url, RESP });
  await client.connect();
  await documents(client.json);
  await filters(client.bf);
  await search(client);
  await client.close();
  console.log('done');
}

main();
