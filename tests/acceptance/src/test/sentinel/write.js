// Keeps storing the INFO of the server that ioredis has found through Sentinel.
const Redis = require(process.argv[2]);

const { PORTS, PASSWORD, AUTHORITY, KEY = "via", READ_ROLE } = process.env;
const tls = AUTHORITY && { ca: require("fs").readFileSync(AUTHORITY) };
const options = {
  name: "mymaster",
  sentinels: PORTS.split(" ").map((port) => ({ host: "127.0.0.1", port: Number(port) })),
  password: PASSWORD,
  failoverDetector: true,
  ...(tls && { tls, sentinelTLS: tls, enableTLSForSentinelMode: true, sentinelPassword: PASSWORD }),
};
const client = new Redis(options);
const reader = READ_ROLE ? new Redis({ ...options, role: READ_ROLE }) : client;
async function write() {
  await reader.get(KEY);
  await client.set(KEY, await client.info("server"));
}
setInterval(() => write().catch(console.log), 100);
setTimeout(process.exit, 300_000);
