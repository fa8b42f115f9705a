// Uses LangGraph's store, and what the validation suite leaves out of its checkpointers. Argument: the server's URL.
import assert from 'node:assert/strict';
import { emptyCheckpoint } from '@langchain/langgraph-checkpoint';
import { RedisSaver } from '@langchain/langgraph-checkpoint-redis';
import { ShallowRedisSaver } from '@langchain/langgraph-checkpoint-redis/shallow';
import { RedisStore } from '@langchain/langgraph-checkpoint-redis/store';
import { DIMENSIONS, embedder } from './embedder.mjs';

const url = process.argv[2];
const keys = (items) => items.map((item) => item.key);

async function items(store) {
  const ann = ['users', '550e8400-e29b-41d4'];
  await store.put(ann, 'drink: hot', { text: 'tea from a kettle', stars: 5 });
  await store.put(ann, 'ride', { text: 'a bicycle with one wheel', stars: 2 });
  await store.put(['users', '17'], 'ride', { text: 'a bicycle', stars: 4 });
  await store.put(['notes'], 'rose', { text: 'a rose in the garden, and tea', stars: 1 });

  assert.deepEqual((await store.get(ann, 'drink: hot')).value, { text: 'tea from a kettle', stars: 5 });
  assert.equal((await store.get(['users', '17'], 'ride')).value.stars, 4);
  assert.equal(await store.get(['notes'], 'ride'), null);
  assert.deepEqual(await store.listNamespaces({ prefix: ['users'] }), [['users', '17'], ann]);
  assert.deepEqual(keys(await store.search(ann)), ['ride', 'drink: hot']); // the newest first
  assert.deepEqual(keys(await store.search([], { offset: 1, limit: 2 })), ['ride', 'ride']);

  const nearest = await store.search([], { query: 'tea from a kettle', limit: 2 });
  assert.deepEqual(keys(nearest), ['drink: hot', 'rose']);
  assert.ok(nearest[0].score > 0.999 && nearest[1].score < 0.8, `${nearest[0].score} and ${nearest[1].score}`);
  assert.deepEqual(keys(await store.search(['notes'], { query: 'kettle' })), ['rose']);

  await store.put(ann, 'ride', { text: 'a garden', stars: 3 });
  await store.delete(['notes'], 'rose');
  const [replaced] = await store.search([], { query: 'rose garden', limit: 1 });
  assert.deepEqual(replaced.value, { text: 'a garden', stars: 3 });
  const { totalDocuments, vectorDocuments, namespaceCount, indexInfo } = await store.getStatistics();
  assert.deepEqual([totalDocuments, vectorDocuments, namespaceCount, Number(indexInfo.numDocs)], [3, 3, 2, 3]);
}

/** Returns the steps of the checkpoints that a saver lists. */
async function steps(saver, thread, filter) {
  const found = [];
  for await (const tuple of saver.list({ configurable: { thread_id: thread } }, { filter })) {
    found.push(tuple.metadata.step);
  }
  return found;
}

async function checkpoints(saver, thread, expected) {
  let config = { configurable: { thread_id: thread, checkpoint_ns: '' } };
  for (const step of [-1, 0, 1]) {
    config = await saver.put(config, emptyCheckpoint(), { source: step < 0 ? 'input' : 'loop', step, parents: {} }, {});
  }
  assert.deepEqual(await steps(saver, thread, {}), expected);
  assert.deepEqual(await steps(saver, thread, { source: 'loop', step: 1 }), [1]);
  assert.deepEqual(await steps(saver, thread, { unknown: 'field' }), []);
  await saver.deleteThread(thread);
  assert.deepEqual(await steps(saver, thread, {}), []);
  await saver.end();
}

const store = await RedisStore.fromConnString(url, { index: { dims: DIMENSIONS, embed: embedder } });
await items(store);
await store.close();
await checkpoints(await RedisSaver.fromUrl(url), 'ann@example.org: chat-1', [1, 0, -1]);
await checkpoints(await ShallowRedisSaver.fromUrl(url), 'chat-2', [1]);
console.log('done');
