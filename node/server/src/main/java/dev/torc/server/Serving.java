package dev.torc.server;

import dev.torc.memory.PageHeap;
import dev.torc.server.session.NetworkMemory;
import dev.torc.transport.Transport;

/**
 * How a server or a proxy serves its clients, as INFO tells it.
 *
 * @param threads the beginning of the event loops' names
 */
public record Serving(Transport transport, String threads, PageHeap pages, NetworkMemory.Budget network) {}
