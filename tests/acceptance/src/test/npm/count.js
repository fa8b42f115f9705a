// Sends INCR every few milliseconds, until its input ends. Prints what happens to them.
// Arguments: "replicas" for the option useReplicas or "primaries", key, time-out in milliseconds, "auto" or "disabled"
// for notices, and one port or those of a cluster.
process.env.REDIS_EMIT_DIAGNOSTICS = "1";
const { createClient, createCluster } = require("redis");
const diagnostics = require("node:diagnostics_channel");
const { setTimeout: sleep } = require("node:timers/promises");

const [readsFrom, key, timeout, maintNotifications, ...ports] = process.argv.slice(2);

function create() {
  const nodes = ports.map((port) => ({ url: `redis://127.0.0.1:${port}` }));
  return nodes.length === 1
    ? createClient({ RESP: 3, maintNotifications, ...nodes[0] })
    : createCluster({ RESP: 3, rootNodes: nodes, useReplicas: readsFrom === "replicas", defaults: { maintNotifications } });
}

async function count(client) {
  const began = performance.now();
  try {
    const value = await client.incr(key);
    console.log(`reply ${value} ${Math.floor(performance.now() - began)}`);
  } catch (error) {
    console.log(`failure ${error.constructor.name}: ${error.message}`);
  }
}

async function main() {
  diagnostics.subscribe("redis.maintenance", (event) => console.log(`notice ${event.type}`));
  const client = create();
  client.on("error", (error) => console.log(`failure event ${error}`));
  await client.connect();
  await client.set(key, 0);
  // Without rejectInFlight, the time-out ends when a command is written.
  const impatient = client.withCommandOptions({ timeout: Number(timeout), rejectInFlight: true });

  let ends = false;
  process.stdin.on("end", () => (ends = true)).resume();
  const commands = [];
  // Some commands come at the worst moment: when a new connection gets its first replies, such as a new topology.
  diagnostics.subscribe("net.client.socket", ({ socket }) => {
    let reads = 0;
    socket.prependListener("data", () => !ends && reads++ < 5 && commands.push(count(impatient)));
  });
  while (!ends) {
    commands.push(count(impatient));
    await sleep(2);
  }
  await Promise.all(commands);
  client.destroy();
}

main();
