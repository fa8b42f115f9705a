package dev.torc.backup;

import dev.torc.copy.Definitions;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.RefusedException;
import dev.torc.store.Notes;
import dev.torc.terminal.VisibleText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Carries a backup's functions and users to a target. Each shard's file repeats them. */
record SavedDefinitions(List<ShardNotes> shards, ClusterClient target, Losses losses) {
    /** The rules with which release 10c41fa3 notes that a user is gone. */
    private static final String DELETED = "deleted";

    private List<byte[]> after(String word) {
        return shards.stream()
                .flatMap(notes -> notes.after(word).stream())
                .map(Notes.Note::text)
                .distinct()
                .map(text -> text.getBytes(StandardCharsets.ISO_8859_1))
                .toList();
    }

    /** Loads all libraries, in place of those with their names. */
    void loadLibraries() throws IOException {
        for (byte[] library : after(Notes.FUNCTION)) {
            String firstLine = new String(library, StandardCharsets.UTF_8).split("\n", 2)[0];
            count(Loss.FUNCTIONS, firstLine.replaceFirst(".*name=", ""), Definitions.load(target, library));
        }
    }

    /**
     * Creates the users that the target lacks. Its own users never change, so nobody is locked out.
     *
     * @param mayAdd false to create none
     * @return sentences that name the users that were created, and those that were not
     */
    List<String> addUsers(boolean mayAdd) throws IOException {
        Map<String, String> saved = new TreeMap<>();
        for (byte[] user : after(Notes.USER)) {
            String[] parts = new String(user, StandardCharsets.UTF_8).split(" ", 2);
            if (parts.length == 2 && !parts[1].equals(DELETED)) {
                saved.put(parts[0], Notes.USER + parts[0] + " " + parts[1]);
            }
        }
        if (saved.isEmpty() || !mayAdd) {
            return sentence("Users left out", List.copyOf(saved.keySet()));
        }
        List<Map<String, String>> present;
        try {
            present = Definitions.users(target);
        } catch (RefusedException e) {
            saved.keySet().forEach(name -> count(Loss.USERS, name, name.equals("default") ? "" : e.error()));
            return List.of();
        }
        List<String> added = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        for (String name : saved.keySet()) {
            String line = saved.get(name);
            if (present.stream().noneMatch(users -> users.containsKey(name))) {
                if (count(Loss.USERS, name, Definitions.addUser(target, line))) {
                    added.add(name);
                }
            } else if (!present.stream().allMatch(users -> line.equals(users.get(name)))) {
                kept.add(name);
            }
        }
        List<String> sentences = new ArrayList<>(sentence("Users created", added));
        sentences.addAll(sentence("Users left as the target has them, although the backup's differ", kept));
        return sentences;
    }

    /** Counts a loss if there is an error. Returns whether there is none. */
    private boolean count(Loss reason, String name, String error) {
        if (!error.isEmpty()) {
            losses.add(reason, VisibleText.of(name + " (" + error + ")"));
        }
        return error.isEmpty();
    }

    private static List<String> sentence(String beginning, List<String> names) {
        return names.isEmpty() ? List.of() : List.of(beginning + ": " + VisibleText.of(String.join(", ", names)));
    }
}
