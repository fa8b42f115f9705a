/**
 * Today's version beside the released ones. Golden files show that their data still opens. The long tests build the
 * releases from git's history, see {@link dev.torc.acceptance.Build}, and run them as processes.
 */
@NullMarked
package dev.torc.acceptance.versions;

import org.jspecify.annotations.NullMarked;
