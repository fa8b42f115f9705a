/** The query language of FT.SEARCH: its parser, and whether one document matches. */
@NullMarked
package dev.torc.search.query;

import org.jspecify.annotations.NullMarked;
