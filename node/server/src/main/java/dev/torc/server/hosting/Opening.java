package dev.torc.server.hosting;

import java.nio.ByteBuffer;

/**
 * What a hosted session begins with.
 *
 * @param patienceMs how long its commands wait instead of getting a temporary error
 */
public record Opening(
        String remoteAddress,
        String localAddress,
        boolean isTls,
        long createdMs,
        long patienceMs,
        Login login,
        SessionOptions options) {
    public byte[] encode() {
        return new Fields()
                .add(remoteAddress)
                .add(localAddress)
                .add(isTls)
                .add(createdMs)
                .add(patienceMs)
                .add(login.encode())
                .add(options.encode())
                .bytes();
    }

    public static Opening decode(ByteBuffer from) {
        return new Opening(
                Fields.text(from),
                Fields.text(from),
                Fields.flag(from),
                from.getLong(),
                from.getLong(),
                Login.decode(from),
                SessionOptions.decode(from));
    }
}
