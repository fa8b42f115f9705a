/**
 * A semantic cache with invalidation. {@link dev.torc.answers.SemanticCache} is the part to copy: it finds an earlier
 * answer by the meaning of its question, and tags each answer with its source rows. {@code torc follow} invalidates the
 * answer when one of these rows changes. The other classes stand in for an application.
 */
@NullMarked
package dev.torc.answers;

import org.jspecify.annotations.NullMarked;
