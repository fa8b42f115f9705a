/**
 * JSONPath, as Redis has it. Where Redis's documentation is silent, RFC 9535 holds.
 * {@link dev.torc.values.json.path.JsonPath} is the entrance: {@code PathParser} turns its text into {@code Segment}s,
 * and a {@code PathWalk} follows them through one document. All work of a search, also that of its regular expressions,
 * is taken from one {@code Budget}.
 */
@NullMarked
package dev.torc.values.json.path;

import org.jspecify.annotations.NullMarked;
