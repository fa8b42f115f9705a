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
