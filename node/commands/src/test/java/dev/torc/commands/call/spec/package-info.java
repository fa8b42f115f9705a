@NullMarked
package dev.torc.commands.call.spec;

import org.jspecify.annotations.NullMarked;
