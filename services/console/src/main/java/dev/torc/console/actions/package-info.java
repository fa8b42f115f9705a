/**
 * Operator actions, each with a preview. The host program provides access to the managers through
 * {@link dev.torc.console.actions.ClusterControl}.
 */
@NullMarked
package dev.torc.console.actions;

import org.jspecify.annotations.NullMarked;
