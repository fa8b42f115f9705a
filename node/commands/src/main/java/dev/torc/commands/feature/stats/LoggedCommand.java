package dev.torc.commands.feature.stats;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.client.Client;
import dev.torc.memory.Memory;
import dev.torc.settings.ObservabilitySettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A command as a {@link CommandLog} shows it: shortened, and without secrets.
 *
 * @param unixSeconds when it ran
 */
public record LoggedCommand(long unixSeconds, List<byte[]> arguments, String clientAddress, String clientName) {
    /** Most arguments and bytes of one command, whatever the settings allow. */
    private static final int ARGUMENTS_MAX = 4096;

    private static final int BYTES_MAX = 1 << 20;

    /** About how many bytes an entry's objects take, with the address of its client. */
    private static final long OBJECT_BYTES = 200;

    private static final long ARGUMENT_OBJECT_BYTES = 24;

    static LoggedCommand of(Call call) {
        ObservabilitySettings settings = call.server().settings().observability;
        int shown = Math.min(call.count(), Math.min(settings.slowlogArguments.intValue(), ARGUMENTS_MAX));
        int lengthMax = (int) Math.min(settings.slowlogArgumentBytes.longValue(), BYTES_MAX / shown);
        List<byte[]> arguments = new ArrayList<>(shown);
        for (int i = 0; i < shown; i++) {
            if (i == shown - 1 && call.count() > shown) {
                arguments.add(ascii("... (" + (call.count() - i) + " more arguments)"));
            } else if (isSecret(call, i) || call.isRedacted(i)) {
                arguments.add(ascii("(redacted)"));
            } else {
                arguments.add(shortened(call, i, lengthMax));
            }
        }
        Client client = call.client();
        return new LoggedCommand(
                call.nowMs() / 1000, arguments, client.connection().remoteAddress(), client.name());
    }

    private static byte[] shortened(Call call, int i, int lengthMax) {
        byte[] head = Memory.toArray(call.address(i), Math.min(call.length(i), lengthMax));
        if (call.length(i) <= lengthMax) {
            return head;
        }
        byte[] tail = ascii("... (" + (call.length(i) - lengthMax) + " more bytes)");
        byte[] cut = Arrays.copyOf(head, head.length + tail.length);
        System.arraycopy(tail, 0, cut, head.length, tail.length);
        return cut;
    }

    /**
     * Whether an argument must not be shown: users and passwords of AUTH, HELLO and ACL SETUSER, and values of settings
     * such as requirepass.
     */
    private static boolean isSecret(Call call, int i) {
        return switch (call.spec().fullName()) {
            case "auth" -> i >= 1;
            case "hello" -> i >= 3 && call.is(i - 1, "auth") || i >= 4 && call.is(i - 2, "auth");
            case "acl|setuser" -> i >= 2;
            case "config|set" ->
                i >= 3 && i % 2 == 1 && call.server().settings().isSensitive(call.text(i - 1));
            default -> false;
        };
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /** Returns about how many bytes of the heap the command takes. */
    long bytes() {
        long sum = OBJECT_BYTES + clientName.length();
        for (byte[] argument : arguments) {
            sum += ARGUMENT_OBJECT_BYTES + argument.length;
        }
        return sum;
    }
}
