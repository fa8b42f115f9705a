// node jobs.js (bullmq | bull | keyv) [work]. With "work" it runs jobs. Otherwise it sends jobs, or uses the cache,
// until its input ends, and prints their number.
const { setTimeout: sleep } = require('node:timers/promises');
const assert = require('node:assert');
const Redis = require('ioredis');

const [, , library, role] = process.argv;
const url = process.env.REDIS_URL;
const store = new Redis(url, { maxRetriesPerRequest: null });
const BACKLOG = 20;

const report = (error) => console.log('Error:', error);

async function note(number) {
  await store.incr(`${library}-runs`);
  await store.sadd(`${library}-done`, number);
}

// A quarter of the jobs each are plain, delayed, prioritized, and fail in their first attempt.
const optionsOf = (number) => [{}, { delay: 200 }, { priority: 2, removeOnComplete: true }, { attempts: 2 }][number % 4];

async function run(job) {
  if (job.opts.attempts === 2 && job.attemptsMade === 0) {
    throw new Error('as it should');
  }
  await note(job.data.number);
}

// Each starts the worker if that is wanted, and returns the function that sends one job.
const libraries = {
  bullmq() {
    const { Queue, Worker } = require('bullmq');
    if (role === 'work') {
      new Worker('mail', run, { connection: store, concurrency: 2 }).on('error', report);
    }
    const queue = new Queue('mail', { connection: store }).on('error', report);
    return (number) => queue.add('note', { number }, optionsOf(number));
  },

  bull() {
    const Queue = require('bull');
    const queue = new Queue('video', url).on('error', report);
    if (role === 'work') {
      queue.process(2, run);
    }
    return (number) => queue.add({ number }, optionsOf(number));
  },

  keyv() {
    const { Keyv } = require('keyv');
    const KeyvRedis = require('@keyv/redis').default;
    const keyv = new Keyv(new KeyvRedis(url), { namespace: 'keyv' });
    keyv.on('error', report);
    return async (number) => {
      const keys = Array.from({ length: 10 }, (_, i) => `view:${number}:${i}`);
      await keyv.setMany(keys.map((key) => ({ key, value: key, ttl: 600_000 })));
      assert.deepEqual(await keyv.getMany(keys), keys);
      await keyv.deleteMany(keys);
      assert.deepEqual(await keyv.getMany(keys), keys.map(() => undefined));
      await note(number);
    };
  },
};

async function sendJobs(send) {
  let sent = 0;
  for (process.stdin.resume(); !process.stdin.readableEnded; await sleep(100)) {
    if (sent - (await store.scard(`${library}-done`)) < BACKLOG) {
      await send(sent++);
    }
  }
  console.log(sent);
  process.exit(0);
}

const send = libraries[library]();
if (role !== 'work') {
  sendJobs(send);
}
