/**
 * Handles the proxy's clients: parses their requests, sends them to the nodes, and returns the replies in order.
 *
 * <p>Read it in request order: {@link dev.torc.proxy.client.Client} finds it in the input,
 * {@link dev.torc.proxy.client.Dispatcher} sends it, and {@link dev.torc.proxy.client.RequestQueue} returns its reply.
 *
 * <h2>Rooms</h2>
 *
 * <p>The classes here read and change the state of a client and of its event loop, mostly without a lock. That state is
 * not public, so they stay in one package. A new class that does not need it belongs in a sibling package.
 *
 * <p>The package is divided into rooms. A room may use the {@code shared} classes of the rooms that it names under
 * {@code uses}. No other room uses its {@code own} classes. {@code RoomsTest} compares this table with the compiled
 * classes.
 *
 * <pre>
 * loop: what the clients of one event loop share, and those of all loops
 *   shared  ClientLoop ProxyState ClientSettings Budgets Pause PrimariesInfo
 *   own     UserLinks
 *   uses    connection routing transactions pubsub tracking memcached sessions statistics
 *
 * connection: reads a client's requests and sends its replies, within its limits
 *   shared  Client ClientState ClientActivity OversizedRequest ShardCheck AllKeysCommand
 *   uses    loop routing requests transactions pubsub tracking
 *
 * routing: chooses the nodes for a command, splits it if need be, and sends it
 *   shared  Dispatcher Route KeyGroups KeySplit CrossSlot ReplicaReads WarmUp SearchTurns InvalidatingScripts
 *   own     Splitter KeyScans AdminCommands
 *   uses    loop connection requests transactions pubsub tracking local
 *
 * requests: keeps a client's replies in order, and sends a request again where that is safe
 *   shared  RequestQueue ClientRequest BlockingCommand AcknowledgedWrites LoadWait
 *   own     Retries
 *   uses    loop connection routing transactions statistics
 *
 * transactions: MULTI, EXEC and WATCH
 *   shared  Transaction TransactionParts
 *   own     Watches CrossShardTransaction SplitTransaction
 *   uses    loop connection routing requests tracking statistics
 *
 * pubsub: subscriptions and MONITOR, on connections of the client's own
 *   shared  Subscriptions Subscription
 *   own     SubscriberNodes SubscriberLink Monitor
 *   uses    loop connection routing requests
 *
 * tracking: CLIENT TRACKING, for client-side caching
 *   shared  Tracking
 *   uses    loop connection requests transactions
 *
 * sessions: clients with their own session at the only primary
 *   shared  SessionClient SessionRoutes
 *   own     MovingSession
 *   uses    loop connection routing requests transactions pubsub tracking local statistics
 *
 * memcached: clients that speak memcached's protocol
 *   shared  MemcachedClient MemcachedDispatcher
 *   own     MemcachedStats
 *   uses    loop connection routing requests local
 *
 * local: commands that the proxy answers itself
 *   shared  LocalCommands Logins
 *   own     SelectCommand InfoText ProxySlowLog ProxyCall
 *   own     ClientCommand ClientListing KillCommand UnblockCommand
 *   uses    loop connection routing requests transactions pubsub tracking statistics
 *
 * statistics: counters, slow requests and the page /metrics
 *   shared  LoopStats SlowRequests
 *   own     ProxyMetrics
 *   uses    loop connection routing requests
 * </pre>
 */
@NullMarked
package dev.torc.proxy.client;

import org.jspecify.annotations.NullMarked;
