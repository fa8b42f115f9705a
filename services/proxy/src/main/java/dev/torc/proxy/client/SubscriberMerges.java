package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.BufferPool;
import dev.torc.proxy.link.Bytes;
import java.util.LinkedHashSet;
import java.util.Set;

/** Merges the nodes' replies to PUBSUB, since the subscriptions of the proxy's clients are spread over the nodes. */
final class SubscriberMerges {
    private SubscriberMerges() {}

    static boolean isFor(CommandSpec spec) {
        return spec.fullName().startsWith("pubsub|") && !spec.fullName().endsWith("|help");
    }

    /** Returns the merge for a subcommand that lists channels or counts subscribers. */
    static Merge of(CommandSpec spec, BufferPool pool, int parts) {
        return spec.fullName().endsWith("numsub") ? new Counts(pool, parts) : new Names(pool, parts);
    }

    /** Merges lists of names. Each name appears once. */
    private static final class Names extends Replies {
        Names(BufferPool pool, int parts) {
            super(pool, parts);
        }

        @Override
        boolean write(Bytes output) {
            if (firstError() >= 0) {
                return writePart(firstError(), output);
            }
            Set<String> names = new LinkedHashSet<>();
            for (int i = 0; i < parts(); i++) {
                long end = address(i) + length(i);
                for (long at = firstElement(address(i)); at < end; ) {
                    int length = (int) number(at);
                    long name = firstElement(at);
                    names.add(Memory.toLatin1(name, length));
                    at = name + length + 2;
                }
            }
            Answer answer = new Answer(false).array(names.size());
            names.forEach(answer::bulk);
            return output.append(answer.bytes());
        }
    }

    /** Adds up the numbers behind each name. All nodes list the names in the same order. */
    private static final class Counts extends Replies {
        Counts(BufferPool pool, int parts) {
            super(pool, parts);
        }

        @Override
        boolean write(Bytes output) {
            if (firstError() >= 0) {
                return writePart(firstError(), output);
            }
            long elements = number(address(0));
            long[] at = new long[parts()];
            for (int i = 0; i < at.length; i++) {
                at[i] = firstElement(address(i));
            }
            boolean written = writeLine(output, '*', elements);
            for (long n = 0; n < elements; n += 2) {
                int name = lengthOf(at[0], address(0) + length(0));
                written &= output.append(at[0], name);
                long sum = 0;
                for (int i = 0; i < at.length; i++) {
                    sum += number(at[i] + name);
                    at[i] = firstElement(at[i] + name);
                }
                written &= writeLine(output, ':', sum);
            }
            return written;
        }
    }
}
