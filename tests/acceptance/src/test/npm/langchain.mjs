// Uses both of LangChain's vector stores for Redis. Argument: the server's URL.
import assert from 'node:assert/strict';
import { FluentRedisVectorStore, Geo, Num, RedisVectorStore, Tag, Text } from '@langchain/redis';
import { createClient } from 'redis4';
import { embedder } from './embedder.mjs';

const redisClient = await createClient({ url: process.argv[2] }).connect();

const product = (pageContent, brand, price, note, place) => ({ pageContent, metadata: { brand, price, note, place } });
const KETTLE = product('a kettle for tea', ['acme', 'hot-pot'], 20, 'boils water quickly', '13.4,52.5');
const TEA = product('green tea', ['leaf & co', 'eco'], 5, 'needs hot water', '2.35,48.86');
const BICYCLE = product('a bicycle with tea', ['acme', 'eco'], 300, 'rides quickly', '13.5,52.4');
const ROSE = product('a rose for the garden', ['bloom', 'eco'], 8, 'needs water', '-0.13,51.5');

const texts = (documents) => documents.map((document) => document.pageContent);

async function plain() {
  const customSchema = { brand: { type: 'TAG' }, price: { type: 'NUMERIC', SORTABLE: true } };
  const store = new RedisVectorStore(embedder, { redisClient, indexName: 'plain', customSchema, ttl: 3600 });
  await store.addDocuments([KETTLE, TEA]);
  await store.addDocuments([BICYCLE, ROSE]); // numbers their keys by the count in FT.INFO

  const [[first, zero], [second, distance]] = await store.similaritySearchWithScore('kettle tea', 2);
  assert.deepEqual(texts([first, second]), texts([KETTLE, TEA]));
  assert.deepEqual(first.metadata, KETTLE.metadata);
  assert.ok(Math.abs(zero) < 1e-6 && Math.abs(distance - 0.254644) < 1e-5, `${zero} and ${distance}`);
  assert.deepEqual(texts(await store.similaritySearch('kettle tea', 9)), texts([KETTLE, TEA, BICYCLE, ROSE]));
  assert.deepEqual(texts(await store.similaritySearch('kettle tea', 9, ['hot'])), texts([TEA]));

  const vector = await embedder.embedQuery('kettle tea');
  const where = async (filter) =>
    texts((await store.similaritySearchVectorWithScoreAndMetadata(vector, 9, filter)).map(([document]) => document));
  assert.deepEqual(await where({ brand: 'acme', price: { min: 100 } }), texts([BICYCLE]));
  assert.deepEqual(await where({ brand: ['bloom', 'leaf & co'] }), texts([TEA, ROSE]));

  await store.delete({ ids: ['0'] });
  assert.deepEqual(texts(await store.similaritySearch('kettle tea', 1)), texts([TEA]));
  await store.delete({ deleteAll: true });
  assert.equal(await store.checkIndexExists(), false);
  assert.deepEqual(await redisClient.keys('doc:plain:*'), []);
}

async function fluent(ALGORITHM, DISTANCE_METRIC) {
  const customSchema = [
    { name: 'brand', type: 'tag' },
    { name: 'price', type: 'numeric' },
    { name: 'note', type: 'text' },
    { name: 'place', type: 'geo' },
  ];
  const settings = { redisClient, indexName: 'fluent', customSchema, indexOptions: { ALGORITHM, DISTANCE_METRIC } };
  const store = await FluentRedisVectorStore.fromDocuments([KETTLE, TEA, BICYCLE, ROSE], embedder, settings);
  const expect = async (filter, ...expected) =>
    assert.deepEqual(texts(await store.similaritySearch('kettle tea', 3, filter)), texts(expected), `${filter}`);

  await expect(undefined, KETTLE, TEA, BICYCLE);
  await expect(Tag('brand').eq(['hot-pot', 'bloom']), KETTLE, ROSE);
  await expect(Tag('brand').ne('acme'), TEA, ROSE);
  await expect(Num('price').gt(8), KETTLE, BICYCLE);
  await expect(Num('price').lte(8).and(Tag('brand').ne('bloom')), TEA);
  await expect(Num('price').lt(8).or(Num('price').between(300, 400)), TEA, BICYCLE);
  await expect(Text('note').match('needing water'), TEA, ROSE);
  await expect(Text('note').eq('needs water'), ROSE);
  await expect(Text('note').ne('quickly'), TEA, ROSE);
  await expect(Text('note').wildcard('quick*'), KETTLE, BICYCLE);
  await expect(Geo('place').within(13.4, 52.5, 50), KETTLE, BICYCLE);
  await expect(Geo('place').outside(13.4, 52.5, 50), TEA, ROSE);
  assert.equal(await store.dropIndex(true), true);
}

await plain();
await fluent('HNSW', 'COSINE');
await fluent('FLAT', 'L2');
await redisClient.quit();
console.log('done');
