// Stores keys by Keyv's setMany, which sends MULTI, and scans them by node-redis 4, whose cursor is a number.
const { Keyv } = require('keyv');
const KeyvRedis = require('@keyv/redis').default;
const { createClient } = require('redis4');

const url = `redis://127.0.0.1:${process.argv[2]}`;

async function main() {
  const keyv = new Keyv(new KeyvRedis(url), { namespace: 'keyv' });
  keyv.on('error', (error) => console.log(error.message));
  const keys = Array.from({ length: 5000 }, (_, i) => `key${i}`);
  await keyv.setMany(keys.map((key) => ({ key, value: key, ttl: 600_000 })));
  const values = await keyv.getMany(keys);
  console.log(`stored: ${values.filter((value, i) => value === keys[i]).length}`);
  await keyv.disconnect();

  const client = await createClient({ url }).connect();
  const seen = new Set();
  let cursor = 0;
  let pages = 0;
  do {
    const page = await client.scan(cursor, { MATCH: 'keyv*', COUNT: 100 });
    page.keys.forEach((key) => seen.add(key));
    cursor = page.cursor;
  } while (cursor !== 0 && ++pages < 5000);
  console.log(`scanned: ${seen.size}, ended: ${cursor === 0}`);
  await client.quit();
}

main();
