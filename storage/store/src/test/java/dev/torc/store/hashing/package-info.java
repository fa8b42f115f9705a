/** Tests of hashes and hash slots. */
@NullMarked
package dev.torc.store.hashing;

import org.jspecify.annotations.NullMarked;
