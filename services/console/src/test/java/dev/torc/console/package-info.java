/** Tests of the console over HTTP, in front of servers in this process. */
@NullMarked
package dev.torc.console;

import org.jspecify.annotations.NullMarked;
