/**
 * JSONPath, as in Redis. Where Redis's documentation is silent, RFC 9535 applies.
 * {@link dev.torc.values.json.path.JsonPath} is the entry point: {@code PathParser} turns its text into
 * {@code Segment}s, and a {@code PathWalk} follows them through one document. All work, including regular expressions,
 * is charged to one {@code Budget}.
 */
@NullMarked
package dev.torc.values.json.path;

import org.jspecify.annotations.NullMarked;
