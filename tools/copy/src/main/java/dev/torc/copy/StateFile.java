package dev.torc.copy;

import dev.torc.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file that says how far a copy is, so that the same command can go on there. Its first line describes the copy.
 * After a tab it says what the other lines depend on: a hash of the servers' state, the target's count of evictions,
 * and the reasons of the losses so far.
 */
public final class StateFile {
    private static final Pattern BASIS = Pattern.compile("(?:\t(\\S+) ([0-9]{1,18}) \\[(.*)])?");

    private final @Nullable Path file;
    private final String job;
    private final boolean existed;
    private final List<Matcher> lines = new ArrayList<>();
    private final Matcher stored = BASIS.matcher("");
    private final Set<Loss> earlier = EnumSet.noneOf(Loss.class);
    private String basis = "";

    /**
     * @param file null to store nothing
     * @param job description of the copy in one line; it must be the same when the copy goes on
     * @param form what each further line matches
     * @param expected the same for the user
     * @throws IOException if the file belongs to another copy, or a line has another form
     */
    public StateFile(@Nullable Path file, String job, Pattern form, String expected) throws IOException {
        this.file = file;
        this.job = job;
        this.existed = file != null && Files.exists(file);
        if (file == null || !existed) {
            return;
        }
        List<String> all = TextFile.read(file).utf8().lines().toList();
        if (all.isEmpty()
                || !all.getFirst().startsWith(job)
                || !stored.reset(all.getFirst().substring(job.length())).matches()) {
            throw new IOException(file + " is of another copy (expected: '" + job + "'). Delete it to start over");
        }
        for (String line : all.subList(1, all.size())) {
            lines.add(form.matcher(line));
            if (!lines.getLast().matches()) {
                throw new IOException(file + ": '" + line + "' (expected: " + expected + ")");
            }
        }
    }

    /** Returns whether an earlier run has left the file. */
    public boolean existed() {
        return existed;
    }

    /**
     * Begins a copy. Returns the lines of an earlier run, or none if the target may lack what they promise. A further
     * call begins anew.
     *
     * @param source text that stays the same while the source can go on at the lines
     * @param accepted losses of earlier runs that need no new copy
     */
    public List<Matcher> resume(Audit audit, String source, Predicate<Loss> accepted, Consumer<String> messages) {
        String servers = UUID.nameUUIDFromBytes((audit.sides() + source).getBytes(StandardCharsets.UTF_8))
                .toString();
        basis = "\t" + servers + " " + audit.watch.evictedBefore + " ";
        earlier.clear();
        List<Matcher> found = List.copyOf(lines);
        lines.clear();
        if (found.isEmpty()) {
            return found;
        } else if (stored.group(1) == null) {
            messages.accept(file + " is of an earlier release, which did not note restarts, moved slots and losses."
                    + " torc sync check names the keys that the target lacks");
            return found;
        }
        boolean hasEvicted = Long.parseLong(stored.group(2)) != audit.watch.evictedBefore;
        earlier.addAll(List.of(Loss.values()));
        earlier.removeIf(loss -> !stored.group(3).contains(loss.toString()) && !(loss == Loss.EVICTED && hasEvicted));
        boolean areSame = stored.group(1).equals(servers);
        if (areSame && earlier.stream().allMatch(accepted)) {
            earlier.forEach(reason -> messages.accept("Not copied by an earlier run: " + reason.description()));
            return found;
        }
        String why = areSame ? "an earlier run had losses " + earlier : "a server has restarted, or slots have moved";
        messages.accept(why + CopyAgainException.AGAIN);
        earlier.clear();
        return List.of();
    }

    /** @param losses all that were counted before the lines were made */
    public void save(List<String> now, Losses losses) throws IOException {
        if (file != null) {
            Set<Loss> reasons = losses.reasons();
            // Each run counts these anew.
            reasons.removeAll(Set.of(
                    Loss.FUNCTIONS, Loss.SHIELD_RULES, Loss.PLACEMENT_RULES, Loss.INDEXES, Loss.USERS, Loss.SCRIPTS));
            reasons.addAll(earlier);
            Path draft = Path.of(file + ".part");
            Files.writeString(
                    draft, job + (now.isEmpty() ? "" : basis + reasons + "\n" + String.join("\n", now)) + "\n");
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    public void delete() throws IOException {
        if (file != null) {
            Files.deleteIfExists(file);
        }
    }
}
