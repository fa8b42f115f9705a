// Node with ioredis: all requests share one connection.
const net = require('node:net');
const readline = require('node:readline');
const { Redis } = require('ioredis');

const redis = new Redis(Number(process.argv[2]), '127.0.0.1');

async function get(id, ttl, query) {
  const cached = await redis.get(`product:${id}`);
  if (cached !== null) return cached;
  const row = await query();
  if (row) await redis.set(`product:${id}`, row, 'EX', ttl);
  return row;
}

const listener = net.createServer(async (caller) => {
  const lines = readline.createInterface({ input: caller })[Symbol.asyncIterator]();
  const next = async () => (await lines.next()).value;
  const query = () => {
    caller.write('load\n');
    return next();
  };
  for (let request; (request = await next()); ) {
    const [verb, id, ttl] = request.split(' ');
    if (verb === 'get') {
      caller.write(`value ${await get(id, ttl, query)}\n`);
    } else {
      await redis.del(`product:${id}`);
      caller.write('deleted\n');
    }
  }
});
listener.listen(0, '127.0.0.1', () => console.log(String(listener.address().port)));
