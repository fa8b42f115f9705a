/** {@code torc kubernetes}: helper commands for the chart's pods, because the image contains no other tools. */
@NullMarked
package dev.torc.app.kubernetes;

import org.jspecify.annotations.NullMarked;
