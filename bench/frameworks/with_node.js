// Node, where all requests share one connection. The first argument names the library.
const net = require('node:net');
const readline = require('node:readline');

const [library, port] = process.argv.slice(2);
const host = '127.0.0.1';

const libraries = {
  ioredis() {
    const { Redis } = require('ioredis');
    const redis = new Redis(Number(port), host);
    return cacheAside(redis, (key, row, ttl) => redis.set(key, row, 'EX', ttl));
  },

  // Each value contains its expiry time, so no two loads store the same bytes.
  keyv() {
    const store = require('@keyv/redis').createKeyv(`redis://${host}:${port}`);
    const cache = require('cache-manager').createCache({ stores: [store] });
    return cacheAside(cache, (key, row, ttl) => cache.set(key, row, ttl * 1000));
  },

  // It loads under a lock of the process, and its values contain timestamps.
  async bentocache() {
    const { BentoCache, bentostore } = await import('bentocache');
    const { redisDriver } = await import('bentocache/drivers/redis');
    const redis = bentostore().useL2Layer(redisDriver({ connection: { host, port: Number(port) } }));
    const cache = new BentoCache({ default: 'redis', stores: { redis } });
    const get = (key, ttl, query) =>
      cache.getOrSet({ key, ttl: ttl * 1000, factory: async (context) => (await query()) || context.skip() });
    return { get, remove: (key) => cache.delete({ key }) };
  },

  // Its values contain timestamps. It shares loads among the users of one adapter, so with an adapter for each
  // request, the workers behave like separate processes.
  async cachified() {
    const { cachified } = await import('@epic-web/cachified');
    const { redisCacheAdapter } = await import('cachified-redis-adapter');
    const redis = await require('@keyv/redis').createClient({ url: `redis://${host}:${port}` }).connect();
    function get(key, ttl, query) {
      async function getFreshValue({ metadata }) {
        const row = await query();
        if (!row) metadata.ttl = -1;
        return row;
      }
      return cachified({ key, ttl: ttl * 1000, cache: redisCacheAdapter(redis), getFreshValue });
    }
    return { get, remove: (key) => redis.del(key) };
  },

  // It asks for the TTL after each hit, and refreshes a value in the background when that is low.
  dedupe() {
    const client = new (require('ioredis').Redis)(Number(port), host);
    const cache = require('async-cache-dedupe').createCache({ storage: { type: 'redis', options: { client } } });
    const options = { serialize: ({ key }) => key, ttl: ({ ttl }) => ttl, stale: ({ ttl }) => Math.floor(ttl / 10) };
    cache.define('shop', options, async (request) => {
      const row = await (request.loading = request.query());
      return { row, ttl: row ? request.ttl : 0 };
    });
    async function get(key, ttl, query) {
      const request = { key, ttl: Number(ttl), query };
      const { row } = await cache.shop(request);
      await request.loading; // a background load uses this worker's connection to the caller
      return row;
    }
    return { get, remove: (key) => cache.clear('shop', { key }) };
  },
};

function cacheAside(cache, set) {
  async function get(key, ttl, query) {
    const cached = await cache.get(key);
    if (cached) return cached;
    const row = await query();
    if (row) await set(key, row, ttl);
    return row;
  }
  return { get, remove: (key) => cache.del(key) };
}

async function work(cache, caller) {
  const lines = readline.createInterface({ input: caller })[Symbol.asyncIterator]();
  const next = async () => (await lines.next()).value;
  const query = () => {
    caller.write('load\n');
    return next();
  };
  for (let request; (request = await next()); ) {
    const [verb, id, ttl] = request.split(' ');
    if (verb === 'get') {
      caller.write(`value ${(await cache.get(`product:${id}`, ttl, query)) ?? ''}\n`);
    } else {
      await cache.remove(`product:${id}`);
      caller.write('deleted\n');
    }
  }
}

Promise.resolve(libraries[library]()).then((cache) => {
  const listener = net.createServer((caller) => work(cache, caller));
  listener.listen(0, host, () => console.log(String(listener.address().port)));
});
