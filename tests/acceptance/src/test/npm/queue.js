// BullMQ: node queue.js PORT [cluster | PASSWORD]. Prints what its jobs did, a line for each kind.
const { FlowProducer, Queue, QueueEvents, Worker } = require('bullmq');
const Redis = require('ioredis');

const port = Number(process.argv[2]);
const inCluster = process.argv[3] === 'cluster';
const options = { maxRetriesPerRequest: null };
const connection = inCluster
  ? new Redis.Cluster([{ host: '127.0.0.1', port }], { redisOptions: options })
  : new Redis({ host: '127.0.0.1', port, password: process.argv[3], ...options });
const settings = { connection, prefix: inCluster ? '{jobs}' : 'jobs' };

const JOBS = 200;
const DELAY_MS = 300;
const TICKS = 3;

async function main() {
  const runs = new Map();
  const waiting = [];
  const runsOf = (name) => runs.get(name) ?? 0;
  const reaches = (name, count) =>
    new Promise((resolve) => waiting.push({ name, count, resolve }));

  async function work(job) {
    const count = runsOf(job.name) + 1;
    runs.set(job.name, count);
    waiting.filter((each) => each.name === job.name && each.count === count).forEach((each) => each.resolve());
    if (job.name === 'fails once' && count === 1) {
      throw new Error('as it should');
    }
    return job.data.number;
  }

  const queue = new Queue('work', settings);
  const events = new QueueEvents('work', settings);
  const flows = new FlowProducer(settings);
  await events.waitUntilReady();
  const workers = [1, 2, 3].map(() => new Worker('work', work, { ...settings, concurrency: 4 }));
  workers.forEach((worker) => worker.on('error', (error) => console.log('worker:', error.message)));

  const all = reaches('one of many', JOBS);
  await queue.addBulk(Array.from({ length: JOBS }, (_, number) => ({ name: 'one of many', data: { number } })));
  await all;

  const start = Date.now();
  const later = await queue.add('later', {}, { delay: DELAY_MS });
  await later.waitUntilFinished(events);
  console.log('delayed:', Date.now() - start >= DELAY_MS);

  const retried = await queue.add('fails once', {}, { attempts: 2, backoff: { type: 'fixed', delay: 10 } });
  await retried.waitUntilFinished(events);
  console.log('retried:', runsOf('fails once'));

  const ticks = reaches('tick', TICKS);
  await queue.upsertJobScheduler('clock', { every: 100 }, { name: 'tick', data: {} });
  await ticks;
  console.log('repeated:', await queue.removeJobScheduler('clock'));

  const children = [1, 2, 3].map((number) => ({ name: 'child', queueName: 'work', data: { number } }));
  const flow = await flows.add({ name: 'parent', queueName: 'work', data: {}, children });
  await flow.job.waitUntilFinished(events);
  console.log('children:', Object.values(await flow.job.getChildrenValues()).sort().join(' '));

  await Promise.all(workers.map((worker) => worker.close()));
  console.log('each once:', runsOf('one of many') === JOBS);
  await queue.obliterate({ force: true });
  console.log('left:', (await queue.getJobs()).length);
}

main().then(
  () => process.exit(0),
  (error) => {
    console.log(error);
    process.exit(1);
  },
);
