/**
 * Scripts and functions: EVAL, SCRIPT, FCALL and FUNCTION. {@link dev.torc.commands.feature.scripting.ScriptMachine}
 * runs them, one for each event loop; {@code dev.torc.script} is the language itself.
 */
@NullMarked
package dev.torc.commands.feature.scripting;

import org.jspecify.annotations.NullMarked;
