package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.feature.survey.LoadSurvey;
import dev.torc.protocol.kinds.Advice;
import dev.torc.protocol.kinds.KeyKind;
import dev.torc.protocol.kinds.Suggestion;
import dev.torc.protocol.reply.Errors;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** SHIELD SUGGEST [KINDS]. */
final class SuggestCommand {
    private SuggestCommand() {}

    static void register(CommandRegistry.Builder commands) {
        commands.on("shield|suggest", Locking.NONE, SuggestCommand::suggest);
    }

    private static void suggest(Call call) {
        boolean wantsKinds = call.count() == 3 && call.is(2, "kinds");
        if (call.count() > 2 && !wantsKinds) {
            throw new CommandException(Errors.SYNTAX);
        }
        LoadSurvey survey = LoadSurvey.of(call.keyspace());
        if (survey == null) {
            call.reply().error("ERR this server does not watch loads, hit-curve no (expected: yes)");
            return;
        }
        List<byte[]> rules = Shield.of(call.server()).rules().stream()
                .map(active -> active.rule().pattern().getBytes(StandardCharsets.ISO_8859_1))
                .toList();
        List<KeyKind> kinds = survey.kinds(call.nowMs()).stream()
                .map(kind -> new KeyKind(kind.pattern(), isCovered(kind, rules), kind.signs()))
                .toList();
        if (wantsKinds) {
            call.reply().array(kinds.size());
            kinds.forEach(kind -> kind.write(call.reply()));
        } else {
            List<Suggestion> suggestions = Advice.of(kinds).suggestions();
            call.reply().array(suggestions.size());
            suggestions.forEach(suggestion -> suggestion.write(call.reply()));
        }
    }

    private static boolean isCovered(KeyKind kind, List<byte[]> rules) {
        List<byte[]> examples = rules.isEmpty() ? List.of() : kind.examples();
        return rules.stream().anyMatch(pattern -> KeyKind.covers(pattern, examples));
    }
}
