// Runs the validation suite of LangGraph's makers on their checkpointer for Redis. Vitest starts it; REDIS_URL names
// the server.
import { RedisSaver } from '@langchain/langgraph-checkpoint-redis';
import { deltaChannelHistoryTests, specTest } from '@langchain/langgraph-checkpoint-validation';
import { createClient } from 'redis4';

const url = process.env.REDIS_URL;

const initializer = {
  checkpointerName: '@langchain/langgraph-checkpoint-redis',

  async createCheckpointer() {
    const client = await createClient({ url }).connect();
    await client.flushDb();
    await client.quit();
    return RedisSaver.fromUrl(url);
  },

  destroyCheckpointer: (checkpointer) => checkpointer.end(),
};

specTest(initializer);
deltaChannelHistoryTests(initializer);
