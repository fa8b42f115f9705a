package dev.torc.console.users;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Problem;
import java.util.Base64;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A name and a password, as the servers get them. A name always comes with a password, if only an empty one: otherwise
 * no AUTH would be sent, and the default user would act under that name.
 *
 * @param name empty for the default user
 */
record Credentials(String name, String password) {
    static final Credentials NONE = new Credentials("", "");

    /** Reads what follows "Basic " in the header Authorization. */
    static Credentials ofBasic(String encoded) throws Problem {
        String text;
        try {
            text = Bytes.text(Base64.getDecoder().decode(encoded));
        } catch (IllegalArgumentException e) {
            text = null;
        }
        int colon = text == null ? -1 : text.indexOf(':');
        if (text == null || colon < 0) {
            throw Problem.badRequest("the header Authorization (expected: Basic and NAME:PASSWORD in UTF-8 as base64)");
        }
        return new Credentials(text.substring(0, colon), text.substring(colon + 1));
    }

    /** Reads the body of a login. */
    static Credentials ofJson(Map<String, @Nullable Object> request) throws Problem {
        return new Credentials(text(request, "user"), text(request, "password"));
    }

    private static String text(Map<String, @Nullable Object> request, String field) throws Problem {
        Object value = request.get(field);
        String text = value == null ? "" : Bytes.text(Bytes.fromJson(value, field));
        if (text == null) {
            throw Problem.badRequest(field + " (expected: text in UTF-8)");
        }
        return text;
    }

    String shownName() {
        return name.isEmpty() ? "default" : name;
    }

    /** Leaves the password out, which must not reach a log. */
    @Override
    public String toString() {
        return shownName();
    }
}
