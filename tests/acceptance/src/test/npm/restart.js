// Counts up in a cluster until its input ends. Then prints the failures, and the notices that node-redis has heard.
process.env.REDIS_EMIT_DIAGNOSTICS = "1";
const { createCluster } = require("redis");
const diagnostics = require("node:diagnostics_channel");

async function main() {
  const notices = new Set();
  const failures = new Set();
  diagnostics.subscribe("redis.maintenance", (event) => notices.add(event.type));
  const cluster = createCluster({
    RESP: 3,
    rootNodes: process.argv.slice(2).map((port) => ({ url: `redis://127.0.0.1:${port}` })),
  });
  cluster.on("error", () => {}); // a node that restarts closes its connections; only commands count here
  await cluster.connect();

  let ends = false;
  process.stdin.on("end", () => (ends = true)).resume();
  let count = await cluster.incr("node-redis");
  console.log("counting");
  while (!ends) {
    try {
      const next = await cluster.incr("node-redis");
      if (next !== count + 1) failures.add(`${next} after ${count}`);
      count = next;
    } catch (error) {
      failures.add(String(error));
    }
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  console.log(`failures: ${[...failures].join(", ") || "none"}`);
  notices.forEach((type) => console.log(type));
  cluster.destroy();
}

main();
