/**
 * A small shop with a database, a cache and impatient customers. {@link dev.torc.shop.Main} runs it three times: with
 * plain cache-aside, with the same code behind the shield, and with Torc's client. It prints the database load and what
 * customers saw. Then a job changes prices behind the shop's back, and it prints how many stale ones customers saw,
 * without and with {@code torc follow}.
 */
@NullMarked
package dev.torc.shop;

import org.jspecify.annotations.NullMarked;
