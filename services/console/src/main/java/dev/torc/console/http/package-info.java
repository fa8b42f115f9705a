/** The console's HTTP layer: request bodies, error responses, static files and cross-site protection. */
@NullMarked
package dev.torc.console.http;

import org.jspecify.annotations.NullMarked;
