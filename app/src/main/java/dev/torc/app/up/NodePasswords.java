package dev.torc.app.up;

import dev.torc.coordination.ClusterSecret;
import dev.torc.nodes.NodeClient;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Gives a running node the passwords that it would read from its file at the next start. */
record NodePasswords(Credentials credentials, long generation) {
    /** Logs in with whichever recent secret the node has. */
    void logIn(NodeClient node) throws IOException {
        for (Secret secret : credentials.recentSecrets()) {
            if (ClusterSecret.of(secret.managerPassword(generation), "torc") instanceof String member
                    && !node.attempt("AUTH", ClusterSecret.USER, member).isError()) {
                return;
            }
        }
        node.call("AUTH", credentials.secret().adminPassword());
    }

    void update(NodeClient node) throws IOException {
        Secret used = credentials.secret();
        Optional<Secret> spare = credentials.spareSecret();
        node.call(
                "CONFIG",
                "SET",
                "cluster-password",
                used.managerPassword(generation),
                "cluster-extra-password",
                spare.map(secret -> secret.managerPassword(generation)).orElse(""));

        List<String> wanted = credentials.adminPasswordDigests();
        if (!node.call("CONFIG", "GET", "direct-passwords").item(1).text().isEmpty()) {
            node.call("CONFIG", "SET", "direct-passwords", String.join(" ", wanted));
        }
        Set<String> retired = credentials.retiredAdminPasswords();
        if (digests(node).stream().noneMatch(digest -> wanted.contains(digest) || retired.contains(digest))) {
            return; // an operator has replaced the admin password
        }
        // This fails once ACL SETUSER has edited the default user, whose passwords then belong to the cluster.
        node.attempt(
                "CONFIG",
                "SET",
                "requirepass",
                used.adminPassword(),
                "extra-password",
                spare.map(Secret::adminPassword).orElse(""));
        List<String> present = digests(node);
        List<String> rules = Stream.concat(
                        wanted.stream()
                                .filter(digest -> !present.contains(digest))
                                .map("#"::concat),
                        retired.stream().filter(present::contains).map("!"::concat))
                .toList();
        if (!rules.isEmpty()) {
            node.call(Stream.concat(Stream.of("ACL", "SETUSER", "default"), rules.stream())
                    .toArray(String[]::new));
        }
    }

    /** Returns the digests of the default user's passwords. */
    private static List<String> digests(NodeClient node) throws IOException {
        for (RespValue line : node.call("ACL", "LIST").items()) {
            if (line.text().startsWith("user default ")) {
                return Stream.of(line.text().split(" "))
                        .filter(rule -> rule.startsWith("#"))
                        .map(rule -> rule.substring(1))
                        .toList();
            }
        }
        return List.of();
    }
}
