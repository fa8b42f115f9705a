// Requests to the API. The browser adds the login's cookie by itself.

export class Refused extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** Keeps the digits of a whole number that JavaScript would round. */
function exact(_, value, context) {
  return Number.isInteger(value) && !Number.isSafeInteger(value) ? context?.source ?? value : value;
}

/** Counts the logins, because a refusal of a request that was sent before the latest says nothing about it. */
let logins = 0;

async function send(method, path, body, revive = exact, headers = {}) {
  const loginsBefore = logins;
  let response;
  try {
    response = await fetch(path, {
      method,
      headers: body === undefined ? {} : {'Content-Type': 'application/json', ...headers},
      body: body === undefined ? undefined : JSON.stringify(body),
    });
  } catch {
    throw new Refused(0, 'the console does not answer');
  }
  let reply;
  try {
    reply = JSON.parse(await response.text(), revive);
  } catch {
    reply = {error: response.status === 414
        ? 'the name is too long for the reverse proxy (expected: larger large_client_header_buffers in nginx)'
        : response.statusText};
  }
  if (!response.ok) {
    if (response.status === 401 && path !== 'v1/session' && logins === loginsBefore) {
      window.dispatchEvent(new Event('torc-login'));
    }
    throw new Refused(response.status, reply.error ?? response.statusText);
  }
  if (method === 'POST' && path === 'v1/session') {
    logins++;
  }
  return reply;
}

export const get = path => send('GET', path);
export const post = (path, body, revive) => send('POST', path, body, revive);
export const create = (path, body) => send('PUT', path, body, exact, {'If-None-Match': '*'});
export const remove = path => send('DELETE', path);

/** Runs a command of the page's own in a database, and returns its reply. It does not count as a use of its key. */
export async function command(db, ...words) {
  return (await post(`v1/command?db=${db}`, {command: words, noTouch: true})).reply;
}

/**
 * Returns a function that runs a request, for something that can be asked again before the reply has come. It resolves
 * to undefined, and throws nothing, if it has been called again meanwhile.
 */
export function newestOnly() {
  let calls = 0;
  return async request => {
    const turn = ++calls;
    try {
      const reply = await request();
      return turn === calls ? reply : undefined;
    } catch (error) {
      if (turn === calls) {
        throw error;
      }
      return undefined;
    }
  };
}

export function encoded(key) {
  return typeof key === 'string'
      ? encodeURIComponent(key)
      : Array.from(atob(key.base64), c => `%${c.charCodeAt(0).toString(16).padStart(2, '0')}`).join('');
}

/** Address of a key, whose name may be any bytes. In a path, browsers would resolve the names . and .. */
export function keyPath(key, db) {
  return `v1/keys?db=${db}&key=${encoded(key)}`;
}

/**
 * Asks who is logged in. The reply's may('HSET') says whether the servers would run a command for this user.
 *
 * @param key the key that commands are about; empty for keys in general
 */
export async function sessionFor(key = '', db = 0) {
  const session = await get(`v1/session?db=${db}&commands=${encoded(key)}`);
  return {...session, may: name => session.commands.includes(name)};
}

/**
 * Calls a function now and then every some seconds, as long as its page is shown and the browser's tab can be seen.
 * Returns a function that ends it.
 */
export function repeat(action, seconds) {
  let timer;
  let isOver = false;
  let isRunning = false;
  const turn = async () => {
    if (isRunning) {
      return;
    }
    isRunning = true;
    clearTimeout(timer);
    try {
      if (!document.hidden) {
        await action();
      }
    } finally {
      isRunning = false;
      if (!isOver) {
        timer = setTimeout(turn, seconds * 1000);
      }
    }
  };
  const seen = () => {
    if (!document.hidden && !isOver) {
      turn();
    }
  };
  document.addEventListener('visibilitychange', seen);
  turn();
  return () => {
    isOver = true;
    clearTimeout(timer);
    document.removeEventListener('visibilitychange', seen);
  };
}
