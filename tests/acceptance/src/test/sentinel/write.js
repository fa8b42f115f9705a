// Keeps storing the INFO of the server that ioredis has found through Sentinel.
const Redis = require(process.argv[2]);

const { PORTS, PASSWORD, AUTHORITY } = process.env;
const tls = AUTHORITY && { ca: require("fs").readFileSync(AUTHORITY) };
const client = new Redis({
  name: "mymaster",
  sentinels: PORTS.split(" ").map((port) => ({ host: "127.0.0.1", port: Number(port) })),
  password: PASSWORD,
  failoverDetector: true,
  ...(tls && { tls, sentinelTLS: tls, enableTLSForSentinelMode: true, sentinelPassword: PASSWORD }),
});
setInterval(() => client.info("server").then((info) => client.set("via", info)).catch(console.log), 100);
setTimeout(process.exit, 300_000);
