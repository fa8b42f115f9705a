/** JSON documents as opaque values: their format, their text, and changes of their parts. */
@NullMarked
package dev.torc.values.json;

import org.jspecify.annotations.NullMarked;
