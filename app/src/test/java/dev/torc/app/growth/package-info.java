/** Tests of the derivation of placement rules. */
@NullMarked
package dev.torc.app.growth;

import org.jspecify.annotations.NullMarked;
