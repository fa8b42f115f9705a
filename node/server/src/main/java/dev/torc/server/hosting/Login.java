package dev.torc.server.hosting;

import java.nio.ByteBuffer;

/**
 * A login that the proxy has checked.
 *
 * @param isApplication whether administrative commands are refused, whatever the user's permissions
 */
public record Login(boolean isAuthenticated, String user, boolean isApplication) {
    public byte[] encode() {
        return new Fields().add(isAuthenticated).add(user).add(isApplication).bytes();
    }

    public static Login decode(ByteBuffer from) {
        return new Login(Fields.flag(from), Fields.text(from), Fields.flag(from));
    }
}
