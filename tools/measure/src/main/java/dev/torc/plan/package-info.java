/**
 * {@code torc plan}: computes how many machines a load needs, and what load machines can serve, from the measured costs
 * of one operation.
 */
@NullMarked
package dev.torc.plan;

import org.jspecify.annotations.NullMarked;
