package dev.torc.commands.feature.scripting;

import dev.torc.script.value.LuaString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes SHA-1 digests as 40 hexadecimal digits. */
final class Sha1 {
    private Sha1() {}

    static String of(LuaString text) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(text.bytes()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }
}
