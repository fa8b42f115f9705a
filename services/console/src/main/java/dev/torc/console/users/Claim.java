package dev.torc.console.users;

import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import java.util.List;

/** Who a request says it is from. The servers have not checked that yet. */
sealed interface Claim {
    /** A token of the page's cookie or of the header Authorization. */
    record Token(String text) implements Claim {}

    /** HTTP's basic login, or none at all. */
    record Password(Credentials credentials) implements Claim {}

    /** Reads a request's headers. Authorization wins over the cookie. */
    static Claim of(Exchange exchange) throws Problem {
        List<String> headers = exchange.headers("Authorization");
        if (!headers.isEmpty()) {
            String[] words = only(headers, "the header Authorization").strip().split(" +", 2);
            if (words.length == 2 && words[0].equalsIgnoreCase("Bearer")) {
                return new Token(words[1]);
            }
            if (words.length == 2 && words[0].equalsIgnoreCase("Basic")) {
                return new Password(Credentials.ofBasic(words[1]));
            }
            throw Problem.badRequest("the header Authorization (expected: Basic or Bearer)");
        }
        String beginning = cookieName(exchange) + "=";
        List<String> tokens = exchange.headers("Cookie").stream()
                .flatMap(header -> List.of(header.split(";", -1)).stream())
                .map(String::strip)
                .filter(cookie -> cookie.startsWith(beginning))
                .map(cookie -> cookie.substring(beginning.length()))
                .toList();
        return tokens.isEmpty() ? new Password(Credentials.NONE) : new Token(only(tokens, "the login's cookie"));
    }

    private static String only(List<String> values, String what) throws Problem {
        if (values.size() > 1) {
            throw Problem.badRequest(what + " comes " + values.size() + " times (expected: one login)");
        }
        return values.getFirst();
    }

    /** Gives the browser a token, or with an empty one takes it away. */
    static void setCookie(Exchange exchange, String token) {
        exchange.replyHeader(
                "Set-Cookie",
                cookieName(exchange) + "=" + token + "; HttpOnly; SameSite=Strict; Path=/"
                        + (exchange.isByHttps() ? "; Secure" : "") + (token.isEmpty() ? "; Max-Age=0" : ""));
    }

    /** Cookies do not tell ports apart, so the name does: two consoles on one machine keep their own logins. */
    private static String cookieName(Exchange exchange) {
        String host = String.valueOf(exchange.header("Host"));
        return "torc-session-" + host.replaceFirst("^.*:", "").replaceAll("[^0-9]", "");
    }
}
