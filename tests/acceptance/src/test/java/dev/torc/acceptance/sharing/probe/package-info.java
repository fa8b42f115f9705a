/** Where probed code reports. The probed JVM has this package in {@code java.base}, so that the JDK can call it. */
@NullMarked
package dev.torc.acceptance.sharing.probe;

import org.jspecify.annotations.NullMarked;
