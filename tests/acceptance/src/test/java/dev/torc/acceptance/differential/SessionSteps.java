package dev.torc.acceptance.differential;

import static dev.torc.acceptance.sessions.SessionCluster.ADMIN_PASSWORD;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adapts a script to a proxy's sessions. It leaves out only what {@code docs/differences.md} lists for them. */
final class SessionSteps {
    private static final Pattern DIFFERENT = Pattern.compile(
            String.join(
                    "|",
                    "> (REPLICAOF|SLAVEOF|FAILOVER|ROLE$)",
                    "> CONFIG SET (requirepass|maxmemory 1000k)",
                    "> ACL SETUSER default .*(nopass|off)",
                    "> CONFIG (REWRITE|GET \\*)$",
                    "> (HELLO 2 )?AUTH nobody x", // missing from ACL LOG
                    // The cluster's own commands are counted too.
                    "> INFO (all|everything|commandstats|latencystats)$",
                    "> ACL (SETUSER|DELUSER) somebody", // inside MULTI
                    "\\$1048577"), // an incomplete request that exceeds proto-max-bulk-len
            Pattern.CASE_INSENSITIVE);

    private SessionSteps() {}

    static List<Step> of(Script script) {
        String text = script.steps().toString();
        if (text.contains("&> WAIT")) {
            return List.of(); // the shard's replica ends the wait
        }
        Stream<Step> steps = script.steps().stream()
                .filter(step -> !DIFFERENT.matcher(step.toString()).find());
        Stream<String> clients = script.steps().stream()
                .map(Step::client)
                .filter(name -> !name.isEmpty())
                .distinct();
        if (text.contains("CONFIG SET requirepass secret")) {
            // There is always a password, so the other clients log out instead.
            return Stream.concat(
                            clients.skip(1).map(name -> call(name, "RESET")),
                            steps.map(SessionSteps::withAdminPassword))
                    .toList();
        }
        if (text.contains("MONITOR")) {
            // MONITOR shows no logins, so all clients connect before it.
            steps = Stream.concat(clients.map(name -> call(name, "PING")), without(steps, "> AUTH.*"));
        }
        if (text.contains("> SLOWLOG LEN") || text.contains("> INFO commandstats")) {
            steps = without(steps, "> (SLOWLOG (LEN|GET( -1| [1-9])?)|INFO errorstats)"); // with the cluster's commands
        }
        if (text.contains("> FCALL f 0, > FUNCTION FLUSH, > FCALL f 0")) {
            steps = without(steps, "> FCALL f 0"); // a transaction that changes functions between two uses
        }
        if (text.contains("> WAIT")) {
            steps = steps.map(
                    step -> step.toString().equals("> EXEC") ? new Step.Call("a", Step.Match.SHAPE, Duel.EXEC) : step);
        }
        return steps.flatMap(SessionSteps::adapt).toList();
    }

    private static Stream<Step> without(Stream<Step> steps, String pattern) {
        return steps.filter(step -> !step.toString().matches(pattern));
    }

    private static Stream<Step> adapt(Step step) {
        String text = step.toString();
        if (text.matches("(?i)[a-z]?> RESET")) {
            return Stream.of(step, call(step.client(), "AUTH " + ADMIN_PASSWORD));
        }
        if (text.matches("[a-z]?> CONFIG SET maxmemory 1( .*)?")) {
            return Stream.of(
                    call(step.client(), "SETRANGE ballast 2000000 x"),
                    call(step.client(), "CONFIG SET maxmemory 1mb maxmemory-policy noeviction"));
        }
        if (text.equals("> CONFIG SET min-replicas-to-write 1")) {
            return Stream.of(call(step.client(), "CONFIG SET min-replicas-to-write 2")); // more than the shard has
        }
        if (step instanceof Step.Call call && text.matches("(?i).*(> |')wait.*")) {
            return Stream.of(new Step.Call(call.client(), Step.Match.SHAPE, call.words())); // it counts the replica
        }
        return Stream.of(step);
    }

    private static Step withAdminPassword(Step step) {
        return switch (step) {
            case Step.Call call ->
                call(call.client(), String.join(" ", call.words()).replace("secret", ADMIN_PASSWORD));
            case Step.Raw raw ->
                new Step.Raw(
                        raw.client(),
                        raw.bytes().replace("$6\r\nsecret", "$" + ADMIN_PASSWORD.length() + "\r\n" + ADMIN_PASSWORD));
            default -> step;
        };
    }

    private static Step call(String client, String line) {
        return new Step.Call(client, Step.Match.EXACT, List.of(line.split(" ")));
    }
}
