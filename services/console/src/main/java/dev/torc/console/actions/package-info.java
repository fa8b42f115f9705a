/**
 * What operators do to a cluster: each action first says what it will do. The program around provides the managers, by
 * {@link dev.torc.console.actions.ClusterControl}.
 */
@NullMarked
package dev.torc.console.actions;

import org.jspecify.annotations.NullMarked;
