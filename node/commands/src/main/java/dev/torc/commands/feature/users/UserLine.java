package dev.torc.commands.feature.users;

import dev.torc.commands.call.ServerState;

/** Tells which user a line of a file declares, without changing the server's users. */
public final class UserLine {
    private UserLine() {}

    /**
     * Returns the line that ACL LIST would show after a start with this one, or "" if a start would refuse it.
     *
     * @param line {@code user NAME RULES}
     */
    public static String asListed(ServerState server, String line) {
        String[] parts = line.trim().split("[ \t]+", 3);
        if (parts.length < 2) {
            return "";
        }
        boolean allChannels = server.settings().security.aclPubsubDefault.is("allchannels");
        User user = new User(parts[1], server.commands().table(), allChannels);
        try {
            for (String rule : RuleText.split(parts.length == 3 ? parts[2] : "")) {
                user.apply(rule, allChannels);
            }
        } catch (RuleException e) {
            return "";
        }
        return "user " + user.name() + " " + user.rules();
    }
}
