/**
 * How the nodes are, now and in the last minutes. One thread asks them for all pages together, and only while somebody
 * looks.
 */
@NullMarked
package dev.torc.console.live;

import org.jspecify.annotations.NullMarked;
