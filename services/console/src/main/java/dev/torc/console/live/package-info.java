/** Current and recent node status. One thread polls the nodes for all viewers. */
@NullMarked
package dev.torc.console.live;

import org.jspecify.annotations.NullMarked;
