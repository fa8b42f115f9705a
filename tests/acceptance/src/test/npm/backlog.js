// BullMQ: node backlog.js PORT. Queues jobs and locks one, and runs them all when its input ends.
const { once } = require('events');
const { Queue, Worker } = require('bullmq');

const settings = { connection: { host: '127.0.0.1', port: Number(process.argv[2]) } };
const JOBS = 100;

async function main() {
  const queue = new Queue('work', settings);
  await queue.addBulk(Array.from({ length: JOBS }, (_, number) => ({ name: 'job', data: { number } })));
  const worker = new Worker('work', null, { ...settings, lockDuration: 600_000 });
  let job = await worker.getNextJob('token');
  console.log('queued');
  await once(process.stdin.resume(), 'end');

  const numbers = new Set();
  while (job) {
    numbers.add(job.data.number);
    await job.moveToCompleted(null, 'token', false); // fails without the lock
    job = await worker.getNextJob('token', { block: false });
  }
  console.log('completed:', numbers.size);
}

main().then(
  () => process.exit(0),
  (error) => {
    console.log(error);
    process.exit(1);
  },
);
