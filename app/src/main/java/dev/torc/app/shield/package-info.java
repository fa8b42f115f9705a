/** {@code torc shield}: manages shield rules and suggests new ones. */
@NullMarked
package dev.torc.app.shield;

import org.jspecify.annotations.NullMarked;
