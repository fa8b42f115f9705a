// Words and replies, quoted as redis-cli does. Inside this file, a string has one character for each byte.

const ESCAPES = {n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07'};
const ESCAPED = {'\\': '\\\\', '"': '\\"', '\n': '\\n', '\r': '\\r', '\t': '\\t', '\b': '\\b', '\x07': '\\a'};

/** A word is plain bytes, then perhaps a part in quotes. The word ends with that part. */
const WORD = /([^ \t\r\n"']*)(?:"((?:[^"\\]|\\[^])*)"|'((?:\\'|\\(?!')|[^'\\])*)')?(?=[ \t\r\n\v\f]|$)[ \t\r\n\v\f]*/y;

const bytesOf = text => Array.from(new TextEncoder().encode(text), byte => String.fromCharCode(byte)).join('');

/** Returns bytes as the API takes them: as text, or as {base64} if they are no UTF-8. */
function toApi(bytes) {
  try {
    return new TextDecoder('utf-8', {fatal: true, ignoreBOM: true}).decode(Uint8Array.from(bytes, c => c.charCodeAt(0)));
  } catch {
    return {base64: btoa(bytes)};
  }
}

function unescaped(quoted) {
  return quoted.replace(/\\(?:x([0-9a-fA-F]{2})|([^]))/g,
      (_, hex, c) => hex ? String.fromCharCode(parseInt(hex, 16)) : ESCAPES[c] ?? c);
}

/** Splits a line into the words of a command. */
export function words(line) {
  const bytes = bytesOf(line).replace(/^[ \t\r\n\v\f]+/, '');
  const found = [];
  for (WORD.lastIndex = 0; WORD.lastIndex < bytes.length;) {
    const parts = WORD.exec(bytes);
    if (!parts) {
      throw new Error('Invalid argument(s) (expected: each quote closed, and a space after it)');
    }
    found.push(toApi(parts[1] + unescaped(parts[2] ?? '') + (parts[3] ?? '').replaceAll("\\'", "'")));
  }
  return found;
}

/** Returns the bytes that a text in quotes stands for, as the page shows names with escapes, or else the text. */
export function unquoted(typed) {
  try {
    const all = typed.startsWith('"') ? words(typed) : [];
    return all.length === 1 ? all[0] : typed;
  } catch {
    return typed;
  }
}

/** Writes a string so that it can be typed again. */
function quoted(value) {
  const bytes = typeof value === 'string' ? bytesOf(value) : atob(value.base64);
  return `"${bytes.replace(/[^ -~]|["\\]/g, c => ESCAPED[c] ?? `\\x${c.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;
}

/** Commands whose reply is a text for people. */
const PROSE = /^(info|lolwut|client (list|info)|cluster (nodes|info)|latency (graph|doctor)|memory (doctor|malloc-stats))( |$)/i;

/** Writes a typed reply of the API to a command, an element a line. */
export function formatted(command, reply) {
  return typeof reply === 'string' && PROSE.test(command.join(' ')) ? reply : lines(reply, '');
}

function lines(reply, indent) {
  if (reply === null) {
    return '(nil)';
  }
  if (Array.isArray(reply)) {
    return reply.length === 0 ? '(empty array)' : reply
        .map((item, i) => {
          const head = `${String(i + 1).padStart(String(reply.length).length)}) `;
          return (i ? indent : '') + head + lines(item, indent + ' '.repeat(head.length));
        }).join('\n');
  }
  if (reply.integer !== undefined) {
    return `(integer) ${reply.integer}`;
  }
  return reply.error !== undefined ? `(error) ${reply.error}` : reply.status ?? quoted(reply);
}
