package dev.torc.runner;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/**
 * Exchanges objects between the runner and a test JVM. Their socket is in a directory that only its owner can enter.
 */
final class Messages {
    private Messages() {}

    static void send(SocketChannel peer, Serializable message) throws IOException {
        ObjectOutputStream out = new ObjectOutputStream(Channels.newOutputStream(peer));
        out.writeObject(message);
        out.flush();
    }

    static Object receive(SocketChannel peer) throws IOException {
        try {
            return new ObjectInputStream(Channels.newInputStream(peer)).readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }
}
