/**
 * {@code torc replay --ssd}: predicts hit ratios with and without an SSD. It runs the server's own store and value log
 * in this process, on a sample of the keys, and needs neither a server nor a drive.
 */
@NullMarked
package dev.torc.replay.prediction;

import org.jspecify.annotations.NullMarked;
