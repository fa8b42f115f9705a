/** {@code torc shield}: manages the rules of the shield, and says where more would help. */
@NullMarked
package dev.torc.app.shield;

import org.jspecify.annotations.NullMarked;
