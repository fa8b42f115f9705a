/** Shows that the work of commands grows in step with their input. Work is counted, never timed. */
@NullMarked
package dev.torc.commands.work;

import org.jspecify.annotations.NullMarked;
