package dev.torc.follow.inspect;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/** Stands for a value or a row, so that the inspector need not keep it. */
record Digest(long high, long low) {
    static Digest of(List<byte[]> pieces) {
        try {
            MessageDigest sha = MessageDigest.getInstance("SHA-256");
            for (byte[] piece : pieces) {
                sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, piece.length));
                sha.update(piece);
            }
            ByteBuffer bytes = ByteBuffer.wrap(sha.digest());
            return new Digest(bytes.getLong(), bytes.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
