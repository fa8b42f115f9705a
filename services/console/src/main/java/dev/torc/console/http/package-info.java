/**
 * HTTP as the console needs it: requests with JSON or bytes, problems as replies, the page's files, and which requests
 * are refused because another site's page may have sent them. Knows nothing of servers and keys.
 */
@NullMarked
package dev.torc.console.http;

import org.jspecify.annotations.NullMarked;
