@NullMarked
package dev.torc.app.shield;

import org.jspecify.annotations.NullMarked;
