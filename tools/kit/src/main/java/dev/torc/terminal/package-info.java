/** Command output: tables, JSON and progress lines. */
@NullMarked
package dev.torc.terminal;

import org.jspecify.annotations.NullMarked;
