/**
 * JIT warm-up. While the real server is idle, {@link dev.torc.app.warmup.WarmUp} runs a
 * {@link dev.torc.app.warmup.Rehearsal} against a second in-process server, so that the JVM compiles their shared code.
 */
@NullMarked
package dev.torc.app.warmup;

import org.jspecify.annotations.NullMarked;
