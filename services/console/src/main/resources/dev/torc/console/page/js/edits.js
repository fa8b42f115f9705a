// The editor's changes of a key. Each leaves the rest alone: expiry, tags, FRESH time, flags, and what others have
// written since the page was shown. None brings back a key that is gone, which would then live for ever.
// The first argument of each is {key, db}.

import {command} from './api.js';
import {typedSeconds} from './dom.js';

const CHANGED = 'the key has changed since it was shown: open it again';

function expect(isAsShown, message = CHANGED) {
  if (!isAsShown) {
    throw new Error(message);
  }
}

function run({key, db}, name, ...words) {
  return command(db, name, key, ...words);
}

/** Runs a script that returns nil if it finds something else than the page showed. */
async function script({key, db}, source, ...words) {
  expect(await command(db, 'EVAL', source, 1, key, ...words) !== null);
}

const STRING_OF_REDIS = `-- change a string
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return false end
return redis.call('SET', KEYS[1], ARGV[2], 'KEEPTTL')`;

export async function setString(at, was, now) {
  try {
    expect(await run(at, 'SET', now, 'IFEQ', was, 'KEEPTTL', 'KEEPFLAGS') !== null);
  } catch (error) {
    if (error.message !== 'ERR syntax error') {
      throw error;
    }
    // Redis has no flags that could be lost, but an older Torc has.
    expect((await command(at.db, 'COMMAND', 'INFO', 'torc'))[0] === null,
        'this server is older than the console, and would lose memcached’s flags: upgrade it, or use SET');
    await script(at, STRING_OF_REDIS, was, now);
  }
}

const SET_DOCUMENT = `-- change a JSON document
if redis.call('TYPE', KEYS[1]).ok ~= 'ReJSON-RL' or redis.call('JSON.GET', KEYS[1], '.') ~= ARGV[1] then return false end
return redis.pcall('JSON.SET', KEYS[1], '$', ARGV[2])`;

/** JSON.SET has no condition on the old value, so a script compares it. The server says where a text is no JSON. */
export async function setDocument(at, was, now) {
  try {
    await script(at, SET_DOCUMENT, was, now);
  } catch (error) {
    throw error.status === 400 ? new Error(`The document is not saved: ${error.message.replace(/^ERR /, '')}`) : error;
  }
}

const SET_FIELD = `-- change a field of a hash; servers without HSETEX need its expiry set again
if redis.call('HGET', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
if redis.pcall('HSETEX', KEYS[1], 'KEEPTTL', 'FIELDS', 1, ARGV[1], ARGV[3]) == 1 then return 1 end
local at = redis.pcall('HPEXPIRETIME', KEYS[1], 'FIELDS', 1, ARGV[1])[1]
redis.call('HSET', KEYS[1], ARGV[1], ARGV[3])
if at and at > 0 then redis.call('HPEXPIREAT', KEYS[1], string.format('%d', at), 'FIELDS', 1, ARGV[1]) end
return 1`;

export function setField(at, field, was, now) {
  return script(at, SET_FIELD, field, was, now);
}

const REMOVE_FIELD = `-- remove a field of a hash
if redis.call('HGET', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
return redis.call('HDEL', KEYS[1], ARGV[1])`;

export function removeField(at, field, was) {
  return script(at, REMOVE_FIELD, field, was);
}

const SAME_SCORE = `local score = redis.call('ZSCORE', KEYS[1], ARGV[1])
if not score or score ~= ARGV[2] and tonumber(score) ~= tonumber(ARGV[2]) then return false end`;

const REMOVE_SCORED = `-- remove a member of a sorted set
${SAME_SCORE}
return redis.call('ZREM', KEYS[1], ARGV[1])`;

export function removeScored(at, member, was) {
  return script(at, REMOVE_SCORED, member, was);
}

const SET_SCORE = `-- change a score
${SAME_SCORE}
return redis.pcall('ZADD', KEYS[1], 'XX', ARGV[3], ARGV[1])`;

export function setScore(at, member, was, now) {
  return script(at, SET_SCORE, member, was, now);
}

const SET_AT = `-- change one element of a list
if redis.call('LINDEX', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
return redis.call('LSET', KEYS[1], ARGV[1], ARGV[3])`;

/** Pushes and pops move the elements, so only a script can be sure which one it changes. */
export function setElement(at, index, was, now) {
  return script(at, SET_AT, index, was, now);
}

const REMOVE_AT = `-- remove one element of a list
if redis.call('LINDEX', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
redis.call('LSET', KEYS[1], ARGV[1], ARGV[3])
return redis.call('LREM', KEYS[1], 1, ARGV[3])`;

/** LREM removes the first of equal elements, so a later one needs a script. */
export async function removeElement(at, index, element) {
  if (await run(at, 'LPOS', element) === index) {
    await counted(at, 'LREM', 1, element);
  } else {
    await script(at, REMOVE_AT, index, element, `removed ${Math.random()}`);
  }
}

/** Runs a command that replies with 0 or nil if what it is about is gone. */
export async function counted(at, name, ...words) {
  expect(await run(at, name, ...words));
}

/** Runs a command that adds to a collection, and replies with 0 if the field or member is there. */
export async function addNew(at, name, ...words) {
  expect(await run(at, 'TYPE') !== 'none');
  expect(await run(at, name, ...words), 'it is there already');
}

/** @param typed a time as it was typed; empty for no end */
export async function setTtl(at, typed) {
  await counted(at, ...typed === '' ? ['PERSIST'] : ['PEXPIRE', Math.round(typedSeconds(typed) * 1000)]);
}
