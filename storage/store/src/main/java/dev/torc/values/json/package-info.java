/** JSON documents as opaque values: encoding, parsing, printing and partial updates. */
@NullMarked
package dev.torc.values.json;

import org.jspecify.annotations.NullMarked;
