/**
 * Serialization: codecs, and the header that marks versions, compression and nulls.
 *
 * <p>Reading order: {@link dev.torc.client.value.ValueCodec}, {@link dev.torc.client.value.Envelope}.
 */
@NullMarked
package dev.torc.client.value;

import org.jspecify.annotations.NullMarked;
