/** What Torc's processes share: the version, signals, free ports, child supervision, and a replicated server. */
@NullMarked
package dev.torc.app.process;

import org.jspecify.annotations.NullMarked;
