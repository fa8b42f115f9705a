/** Parts that several of Torc's processes share: version, signals, free ports, and a replicated server. */
@NullMarked
package dev.torc.app.process;

import org.jspecify.annotations.NullMarked;
