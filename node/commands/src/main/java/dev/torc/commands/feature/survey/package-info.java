/**
 * Watches how clients load keys, so that {@code SHIELD SUGGEST} can say where the shield would help. It changes no
 * reply, and costs nothing on a hit.
 *
 * <p>Reading order: {@code LoadSurvey} (what commands call), {@code PartitionLoads} (which keys are sampled),
 * {@code FollowedKey} (what a SET means), {@code KindTree} (kinds of keys). Suggestions are derived in
 * {@link dev.torc.protocol.kinds}.
 */
@NullMarked
package dev.torc.commands.feature.survey;

import org.jspecify.annotations.NullMarked;
