/**
 * {@code torc bench}: a load generator for servers that speak Redis's protocol or memcached's. Each thread drives its
 * connections from one selector, in {@link LoadLoop}. {@code traffic} makes the requests, {@code wire} finds the ends
 * of the replies, {@code report} formats the result.
 */
@NullMarked
package dev.torc.load;

import org.jspecify.annotations.NullMarked;
