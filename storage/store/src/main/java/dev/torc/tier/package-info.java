/**
 * The SSD tier's storage. {@link dev.torc.tier.ValueLog} appends values to a {@link dev.torc.tier.Drive}, and reads
 * them by position. The caller supplies threads, time and the drive.
 */
@NullMarked
package dev.torc.tier;

import org.jspecify.annotations.NullMarked;
