/** Tests of the survey of loads. */
@NullMarked
package dev.torc.commands.feature.survey;

import org.jspecify.annotations.NullMarked;
