/**
 * A semantic cache that forgets. {@link dev.torc.answers.SemanticCache} is the part to copy: it finds an earlier answer
 * by the meaning of its question, and tags each answer with the rows that it was made from. {@code torc follow} ends
 * the answer when one of these rows changes. The other classes stand in for an application.
 */
@NullMarked
package dev.torc.answers;

import org.jspecify.annotations.NullMarked;
