/** Servers whose values lie in a real file of {@code ssd-dir}. */
@NullMarked
package dev.torc.acceptance.ssd;

import org.jspecify.annotations.NullMarked;
