/** {@code torc kubernetes}: steps that the chart's pods run. Torc's image has no other program that could do them. */
@NullMarked
package dev.torc.app.kubernetes;

import org.jspecify.annotations.NullMarked;
