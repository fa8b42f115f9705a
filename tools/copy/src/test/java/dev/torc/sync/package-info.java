/** Tests of copying a server and following it. */
@NullMarked
package dev.torc.sync;

import org.jspecify.annotations.NullMarked;
