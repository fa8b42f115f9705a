// The editor's changes of a key. Each leaves the rest alone: expiry, tags, FRESH time, flags, and what others have
// written since the page was shown. None brings back a key that is gone, which would then live for ever.

import {command} from './api.js';

const CHANGED = 'the key has changed since it was shown: open it again';

/** Values are strings, or {base64} if they are no text. */
const isSame = (a, b) => JSON.stringify(a) === JSON.stringify(b);

function expect(isAsShown, message = CHANGED) {
  if (!isAsShown) {
    throw new Error(message);
  }
}

/** Runs a script that returns nil if it finds something else than the page showed. */
async function script(source, key, ...words) {
  expect(await command('EVAL', source, 1, key, ...words) !== null);
}

const STRING_OF_REDIS = `-- change a string
if redis.call('GET', KEYS[1]) ~= ARGV[1] then return false end
return redis.call('SET', KEYS[1], ARGV[2], 'KEEPTTL')`;

export async function setString(key, was, now) {
  try {
    expect(await command('SET', key, now, 'IFEQ', was, 'KEEPTTL', 'KEEPFLAGS') !== null);
  } catch (error) {
    if (error.message !== 'ERR syntax error') {
      throw error;
    }
    // Redis has no flags that could be lost, but an older Torc has.
    expect((await command('COMMAND', 'INFO', 'torc'))[0] === null,
        'this server is older than the console, and would lose memcached’s flags: upgrade it, or use SET');
    await script(STRING_OF_REDIS, key, was, now);
  }
}

const SET_DOCUMENT = `-- change a JSON document
if redis.call('TYPE', KEYS[1]).ok ~= 'ReJSON-RL' or redis.call('JSON.GET', KEYS[1], '.') ~= ARGV[1] then return false end
return redis.pcall('JSON.SET', KEYS[1], '$', ARGV[2])`;

/** JSON.SET has no condition on the old value, so a script compares it. The server says where a text is no JSON. */
export async function setDocument(key, was, now) {
  try {
    await script(SET_DOCUMENT, key, was, now);
  } catch (error) {
    throw error.status === 400 ? new Error(`The document is not saved: ${error.message.replace(/^ERR /, '')}`) : error;
  }
}

const FIELD_OF_REDIS = `-- change a field of a hash
if redis.call('HGET', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
local at = redis.pcall('HPEXPIRETIME', KEYS[1], 'FIELDS', 1, ARGV[1])[1]
redis.call('HSET', KEYS[1], ARGV[1], ARGV[3])
if at and at > 0 then redis.call('HPEXPIREAT', KEYS[1], string.format('%d', at), 'FIELDS', 1, ARGV[1]) end
return 1`;

export async function setField(key, field, was, now) {
  expect(isSame(await command('HGET', key, field), was));
  try {
    expect(await command('HSETEX', key, 'FXX', 'KEEPTTL', 'FIELDS', 1, field, now) === 1);
  } catch (error) {
    if (!error.message.startsWith('unknown command')) {
      throw error;
    }
    await script(FIELD_OF_REDIS, key, field, was, now);
  }
}

export async function setScore(key, member, was, now) {
  const score = await command('ZSCORE', key, member);
  expect(score !== null && (score === was || Number(score) === Number(was)));
  await command('ZADD', key, 'XX', now, member);
}

const SET_AT = `-- change one element of a list
if redis.call('LINDEX', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
return redis.call('LSET', KEYS[1], ARGV[1], ARGV[3])`;

/** Pushes and pops move the elements, so only a script can be sure which one it changes. */
export function setElement(key, index, was, now) {
  return script(SET_AT, key, index, was, now);
}

const REMOVE_AT = `-- remove one element of a list
if redis.call('LINDEX', KEYS[1], ARGV[1]) ~= ARGV[2] then return false end
redis.call('LSET', KEYS[1], ARGV[1], ARGV[3])
return redis.call('LREM', KEYS[1], 1, ARGV[3])`;

/** LREM removes the first of equal elements, so a later one needs a script. */
export async function removeElement(key, index, element) {
  if (await command('LPOS', key, element) === index) {
    await counted('LREM', key, 1, element);
  } else {
    await script(REMOVE_AT, key, index, element, `removed ${Math.random()}`);
  }
}

/** Runs a command that replies with 0 or nil if what it is about is gone. */
export async function counted(...words) {
  expect(await command(...words));
}

/** Runs a command that adds to a collection, and replies with 0 if the field or member is there. */
export async function addNew(name, key, ...words) {
  expect(await command('TYPE', key) !== 'none');
  expect(await command(name, key, ...words), 'it is there already');
}

/** @param seconds as they were typed; empty for no end */
export async function setTtl(key, seconds) {
  const millis = Math.round(Number(seconds) * 1000);
  expect(seconds === '' || millis > 0, `${seconds} (expected: 0.001 seconds or more, or empty for no expiry)`);
  await counted(...seconds === '' ? ['PERSIST', key] : ['PEXPIRE', key, millis]);
}
