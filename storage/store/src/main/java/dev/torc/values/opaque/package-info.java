/**
 * Opaque values: bytes that only their own type understands, such as JSON documents and Bloom filters. Redis calls them
 * module values. The store keeps them like strings, and a partial update is a {@link dev.torc.values.opaque.Patch} of
 * byte ranges, so persistence, replication and the SSD need no type-specific code.
 *
 * <p>Because clients can send patches, a type trusts no byte: it reads through
 * {@link dev.torc.values.opaque.OpaqueBytes}, which checks each access, and it bounds its loops and its depth.
 */
@NullMarked
package dev.torc.values.opaque;

import org.jspecify.annotations.NullMarked;
