package dev.torc.commands.feature.formats;

import dev.torc.commands.call.AdmissionCheck;
import dev.torc.commands.call.Call;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.Verdict;
import dev.torc.commands.call.spec.Arguments;
import dev.torc.store.FormatLevel;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refuses an ACL rule about TORC CLASS while the cluster has a node of 1.2.0, because a node lets no user log in whose
 * rules name a command that it does not know.
 */
public final class FormatCheck implements AdmissionCheck {
    private final OlderServers older;

    public FormatCheck(ServerState server) {
        this.older = OlderServers.of(server);
    }

    @Override
    public boolean isOn() {
        return older.limit().level() < FormatLevel.ORIGINS;
    }

    @Override
    public Verdict check(Call call, long hash, Context context) {
        if (context == Context.QUESTION || !call.spec().fullName().equals("acl|setuser") || !namesTorcClass(call)) {
            return Verdict.RUN;
        }
        return Verdict.refuse(older.limit().refusal("a user's rule about TORC CLASS", FormatLevel.ORIGINS));
    }

    private static boolean namesTorcClass(Arguments arguments) {
        return IntStream.range(3, arguments.count())
                .mapToObj(arguments::text)
                .filter(rule -> !rule.startsWith(">") && !rule.startsWith("<"))
                .flatMap(rule -> Stream.of(rule.split(" ", -1)))
                .anyMatch(word -> word.matches("(?i)\\(?[+-]torc\\|class\\)?"));
    }
}
