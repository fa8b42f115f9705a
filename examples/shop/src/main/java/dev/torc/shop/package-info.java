/**
 * A small shop with a database, a cache and impatient customers. {@link dev.torc.shop.Main} runs it twice, once with
 * plain cache-aside and once with Torc's client, and prints what the database and the customers noticed. Then a job
 * changes prices behind the shop's back, and it prints how many old ones customers saw, without and with {@code torc
 * follow}.
 */
@NullMarked
package dev.torc.shop;

import org.jspecify.annotations.NullMarked;
