/**
 * The copier shared by {@code torc sync}, {@code warm} and {@code restore}. A source hands entries and changes to a
 * {@link dev.torc.copy.Copier}, which writes them to any server or cluster. {@link dev.torc.copy.Definitions} carries
 * functions and users. What the target does not get is counted in {@link dev.torc.copy.Losses}, never dropped silently.
 */
@NullMarked
package dev.torc.copy;

import org.jspecify.annotations.NullMarked;
