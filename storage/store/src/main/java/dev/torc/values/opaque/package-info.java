/**
 * Opaque values: bytes that only their own type understands, such as JSON documents and Bloom filters. Redis calls them
 * module values. The store keeps them like strings, and a change of a part is a {@link dev.torc.values.opaque.Patch} of
 * byte ranges. So journal, replicas, slot moves and the SSD carry them without knowing them.
 *
 * <p>A client can send patches too. So a type trusts no byte: it reads through
 * {@link dev.torc.values.opaque.OpaqueBytes}, which checks each access, and it bounds its loops and its depth.
 */
@NullMarked
package dev.torc.values.opaque;

import org.jspecify.annotations.NullMarked;
