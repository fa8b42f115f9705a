// Socket.IO's adapter for streams: node sockets.js PORT. Three servers with a client each; prints what comes across.
const { createAdapter } = require('@socket.io/redis-streams-adapter');
const { createServer } = require('http');
const Redis = require('ioredis');
const { Server } = require('socket.io');
const { io } = require('socket.io-client');

const port = Number(process.argv[2]);
const SERVERS = 3;

/** Starts a server, and a client of it whose news are counted. */
async function start(number) {
  const http = createServer();
  const adapter = createAdapter(new Redis({ host: '127.0.0.1', port }));
  const server = new Server(http, { adapter, connectionStateRecovery: {} });
  await new Promise((resolve) => http.listen(0, '127.0.0.1', resolve));
  const client = io(`http://127.0.0.1:${http.address().port}`, { transports: ['websocket'] });
  const news = [];
  const waiting = [];
  client.on('news', (text) => {
    news.push(text);
    waiting.filter((each) => each.text === text).forEach((each) => each.resolve());
  });
  client.on('question', (answer) => answer(number));
  const hears = (text) =>
    news.includes(text) ? Promise.resolve() : new Promise((resolve) => waiting.push({ text, resolve }));
  await new Promise((resolve) => client.on('connect', resolve));
  return { server, client, hears };
}

async function main() {
  const all = [];
  for (let i = 0; i < SERVERS; i++) {
    all.push(await start(i));
  }
  while ((await all[0].server.of('/').adapter.serverCount()) < SERVERS) {
    await new Promise((resolve) => setTimeout(resolve, 20)); // they find each other by heartbeats
  }
  // An adapter reads the stream from its end, so it misses what is sent before its first XREAD.
  const observer = new Redis({ host: '127.0.0.1', port });
  while (!(await observer.info('clients')).includes(`blocked_clients:${SERVERS}`)) {
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  all[0].server.emit('news', 'to all');
  await Promise.all(all.map((each) => each.hears('to all')));
  console.log('sockets:', (await all[1].server.fetchSockets()).length);
  console.log('answers:', (await all[2].server.timeout(10_000).emitWithAck('question')).sort().join(' '));

  const id = all[0].client.id;
  all[0].client.io.engine.close();
  all[1].server.emit('news', 'missed');
  await all[0].hears('missed');
  console.log('recovered:', all[0].client.recovered && all[0].client.id === id);
}

main().then(
  () => process.exit(0),
  (error) => {
    console.log(error);
    process.exit(1);
  },
);
