package dev.torc.commands.feature.users;

/** An invalid rule of ACL SETUSER. The message is the reason. */
public final class RuleException extends Exception {
    RuleException(String reason) {
        super(reason, null, false, false);
    }

    public String reason() {
        return String.valueOf(getMessage());
    }
}
