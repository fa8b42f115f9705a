package dev.torc.follow.apply;

import dev.torc.text.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;

/** Stands for data that is too large to keep, and shows whether it has changed. */
public record Digest(long high, long low) {
    public static Digest of(String text) {
        return of(List.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    public static Digest of(List<byte[]> pieces) {
        MessageDigest sha = Digests.named("SHA-256");
        for (byte[] piece : pieces) {
            sha.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, piece.length));
            sha.update(piece);
        }
        ByteBuffer bytes = ByteBuffer.wrap(sha.digest());
        return new Digest(bytes.getLong(), bytes.getLong());
    }

    /** Returns the first characters of the digest in Base64. There are 21. */
    String text(int length) {
        ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low);
        return Base64.getUrlEncoder().encodeToString(bytes.array()).substring(0, length);
    }
}
