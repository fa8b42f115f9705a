/** The counter of work. The JVM that counts has this package in {@code java.base}, so that the JDK can call it. */
@NullMarked
package dev.torc.commands.work.counter;

import org.jspecify.annotations.NullMarked;
