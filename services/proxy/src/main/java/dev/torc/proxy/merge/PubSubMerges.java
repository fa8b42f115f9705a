package dev.torc.proxy.merge;

import static dev.torc.proxy.resp.Resp.firstElement;
import static dev.torc.proxy.resp.Resp.lengthOf;
import static dev.torc.proxy.resp.Resp.number;
import static dev.torc.proxy.resp.Resp.writeLine;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.protocol.reply.Bytes;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.Resp;
import java.util.LinkedHashSet;
import java.util.Set;

/** Merges the nodes' replies to PUBSUB, since the subscriptions of the proxy's clients are spread over the nodes. */
final class PubSubMerges {
    private PubSubMerges() {}

    /** Returns the rule for a subcommand that lists channels or counts subscribers. */
    static PartReplies.Rule of(CommandSpec spec) {
        return spec.fullName().endsWith("numsub") ? PubSubMerges::counts : PubSubMerges::names;
    }

    /** Merges lists of names. Each name appears once. */
    private static boolean names(PartReplies replies, Bytes output) {
        Set<String> names = new LinkedHashSet<>();
        for (int i = 0; i < replies.parts(); i++) {
            for (long at = firstElement(replies.address(i)); at < replies.end(i); at = Resp.next(at)) {
                names.add(Resp.text(at));
            }
        }
        Answer answer = new Answer(false).array(names.size());
        names.forEach(answer::bulk);
        return output.append(answer.bytes());
    }

    /** Adds up the numbers behind each name. All nodes list the names in the same order. */
    private static boolean counts(PartReplies replies, Bytes output) {
        long elements = number(replies.address(0));
        long[] at = new long[replies.parts()];
        for (int i = 0; i < at.length; i++) {
            at[i] = firstElement(replies.address(i));
        }
        boolean written = writeLine(output, '*', elements);
        for (long n = 0; n < elements; n += 2) {
            int name = lengthOf(at[0], replies.end(0));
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
