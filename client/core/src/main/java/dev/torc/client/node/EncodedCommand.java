package dev.torc.client.node;

import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.output.ArrayOutput;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * A command for Lettuce that writes its bytes in one piece. Lettuce's own encoding makes five checked writes to the
 * buffer for each argument.
 */
final class EncodedCommand extends Command<byte[], byte[], List<Object>> {
    /** The most bytes around a string or before an array: a mark, ten digits and two line ends. */
    private static final int FRAME_BYTES_MAX = 15;

    private final List<byte[]> arguments;

    EncodedCommand(ProtocolKeyword name, List<byte[]> arguments) {
        super(name, new ArrayOutput<>(ByteArrayCodec.INSTANCE), new CommandArgs<>(ByteArrayCodec.INSTANCE));
        this.arguments = arguments;
    }

    @Override
    public void encode(ByteBuf buffer) {
        byte[] name = getType().getBytes();
        long size = name.length + (2L + arguments.size()) * FRAME_BYTES_MAX;
        for (byte[] argument : arguments) {
            size += argument.length;
        }
        byte[] bytes = new byte[Math.toIntExact(size)];
        int at = string(bytes, header(bytes, 0, '*', 1 + arguments.size()), name);
        for (byte[] argument : arguments) {
            at = string(bytes, at, argument);
        }
        buffer.writeBytes(bytes, 0, at);
    }

    /** Writes a bulk string, and returns the index behind it. */
    private static int string(byte[] to, int at, byte[] string) {
        int start = header(to, at, '$', string.length);
        System.arraycopy(string, 0, to, start, string.length);
        return lineEnd(to, start + string.length);
    }

    private static int header(byte[] to, int at, char mark, int number) {
        to[at] = (byte) mark;
        int last = at + 1;
        for (int rest = number; rest >= 10; rest /= 10) {
            last++;
        }
        for (int i = last, rest = number; i > at; i--, rest /= 10) {
            to[i] = (byte) ('0' + rest % 10);
        }
        return lineEnd(to, last + 1);
    }

    private static int lineEnd(byte[] to, int at) {
        to[at] = '\r';
        to[at + 1] = '\n';
        return at + 2;
    }
}
