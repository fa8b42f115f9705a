/**
 * JIT warm-up: gets a fresh JVM ready for clients. {@link dev.torc.app.warmup.WarmUp} has a second server in the
 * process answer a {@link dev.torc.app.warmup.Rehearsal} while the real one is idle, so that the JVM compiles the code
 * that both share.
 */
@NullMarked
package dev.torc.app.warmup;

import org.jspecify.annotations.NullMarked;
