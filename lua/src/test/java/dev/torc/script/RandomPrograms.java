package dev.torc.script;

import java.util.Random;

/** Makes scripts of all kinds that end soon, and mostly fail somewhere. */
final class RandomPrograms {
    private static final String[] NAMES = {"a", "b", "c", "d"};
    private static final String[] BINARY = {
        "+", "-", "*", "/", "%", "^", "..", "==", "~=", "<", "<=", ">", ">=", " and ", " or "
    };
    private static final String[] PATTERN_PARTS = {
        "a", "b", ".", "%a", "%d", "%w", "%s", "%%", "[ab]", "[^a]", "[a-c]", "[%d_]", "()", "%1", "^", "$", "%b()",
        "%f[%w]", "x", "%W", "]", "-"
    };
    private static final String[] WORDS = {
        "if",
        "then",
        "else",
        "elseif",
        "end",
        "while",
        "do",
        "for",
        "in",
        "repeat",
        "until",
        "function",
        "local",
        "return",
        "break",
        "nil",
        "true",
        "not",
        "and",
        "a",
        "b",
        "f",
        "1",
        "0x1",
        "2.5",
        "'s'",
        "\"t",
        "[[u]]",
        "[=[v",
        "=",
        "==",
        "~=",
        "~",
        "(",
        ")",
        "{",
        "}",
        "[",
        "]",
        ",",
        ";",
        ":",
        ".",
        "..",
        "...",
        "+",
        "#",
        "--c",
        "\n",
        "3x"
    };

    private final Random random;

    RandomPrograms(Random random) {
        this.random = random;
    }

    private String any(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Fills a table and empties it a little, then shows its order and length. */
    String tables() {
        StringBuilder script = new StringBuilder("local t = {");
        for (int i = random.nextInt(random.nextBoolean() ? 8 : 70); i > 0; i--) {
            script.append(random.nextInt(3) > 0 ? constant() : "[" + key() + "]=" + constant())
                    .append(',');
        }
        script.append("} local lengths = {} ");
        for (int i = random.nextInt(60); i > 0; i--) {
            switch (random.nextInt(8)) {
                case 0 -> script.append("t[#t+1]=").append(i);
                case 1 -> script.append("t[").append(key()).append("]=nil");
                case 2 -> script.append("t[#t]=nil");
                case 3 -> script.append("lengths[#lengths+1]=#t");
                default -> script.append("t[").append(key()).append("]=").append(i);
            }
            script.append(' ');
        }
        return script + "return show(#t, t, next(t), lengths, table.maxn(t), table.getn(t))";
    }

    private String key() {
        return switch (random.nextInt(8)) {
            case 0, 1, 2 -> Integer.toString(random.nextInt(20) + 1);
            case 3 -> Integer.toString(random.nextInt(2000) - 500);
            case 4 -> Double.toString(random.nextGaussian() * 1000);
            case 5 -> random.nextBoolean() ? "true" : "false";
            case 6 -> "'" + "k".repeat(random.nextInt(60)) + random.nextInt(50) + "'";
            default -> "'" + (char) ('a' + random.nextInt(26)) + "'";
        };
    }

    String numbers() {
        double number = switch (random.nextInt(6)) {
            case 0 -> Double.longBitsToDouble(random.nextLong());
            case 1 -> random.nextInt(100_000) / 1000.0;
            case 2 -> random.nextLong();
            case 3 -> random.nextInt(2_000_000) * 0.5;
            case 4 -> Math.scalb(random.nextInt(1000), random.nextInt(100) - 50);
            default -> random.nextGaussian();
        };
        if (Double.isNaN(number) || Double.isInfinite(number)) {
            number = 7;
        }
        String format = "%" + flags() + (random.nextBoolean() ? random.nextInt(30) : "")
                + (random.nextBoolean() ? "." + random.nextInt(25) : "") + "eEfgGdiouxXsc".charAt(random.nextInt(13));
        return "local n = " + number
                + " return show(n, tostring(n), n .. '', string.format('%.14g %g %e %f', n, n, n, n), "
                + "string.format('" + format + "', n), tonumber(tostring(n)) == n, math.floor(n), n % 7, -n % 0.3, "
                + "math.modf(n), math.frexp(n), n * 3 - n / 7, math.sqrt(n))";
    }

    private String flags() {
        StringBuilder flags = new StringBuilder();
        for (char flag : "-+ #0".toCharArray()) {
            if (random.nextInt(4) == 0) {
                flags.append(flag);
            }
        }
        return flags.toString();
    }

    private String constant() {
        return switch (random.nextInt(9)) {
            case 0 -> "nil";
            case 1 -> random.nextBoolean() ? "true" : "false";
            case 2 -> "'" + random.nextInt(30) + "'";
            case 3 -> "'x" + random.nextInt(30) + "'";
            case 4 -> Double.toString(random.nextInt(100) / 8.0);
            default -> Integer.toString(random.nextInt(30) + 1);
        };
    }

    /** An expression over variables of all types. */
    String expression() {
        return "local a, b, c, d = 5, 'x', {y = {z = 1}, 10, f = function(...) return ... end}, '7' "
                + "local function up() return " + expression(3) + " end "
                + "return show(pcall(up)) .. show(" + expression(4) + ")";
    }

    private String expression(int depth) {
        if (depth == 0 || random.nextInt(5) == 0) {
            return random.nextBoolean() ? any(NAMES) : constant();
        }
        return switch (random.nextInt(14)) {
            case 0 -> "(" + expression(depth - 1) + ")";
            case 1 -> any(NAMES) + "." + (random.nextBoolean() ? "y" : "f");
            case 2 -> any(NAMES) + "[" + space() + expression(depth - 1) + space() + "]";
            case 3 ->
                any(NAMES) + ".f(" + space() + expression(depth - 1) + "," + space() + expression(depth - 1) + ")";
            case 4 -> any(NAMES) + ":f(" + expression(depth - 1) + ")";
            case 5 -> "not " + expression(depth - 1);
            case 6 -> "#" + expression(depth - 1);
            case 7 -> "-" + any(NAMES);
            case 8 ->
                "{" + space() + expression(depth - 1) + ",k=" + expression(depth - 1) + "," + expression(depth - 1)
                        + "}";
            default ->
                "(" + expression(depth - 1) + space() + any(BINARY) + space() + expression(depth - 1) + space() + ")";
        };
    }

    /** Errors name lines, so an expression goes over several. */
    private String space() {
        return random.nextInt(8) == 0 ? "\n" : "";
    }

    /** Loops, functions and assignments, which note what they do. */
    String statements() {
        return "local log = {} local function note(...) log[#log+1] = show(...) end local a, b, c, d = 1, 2, {}, 'x'\n"
                + block(4)
                + " return show(a, b, c, d, log)";
    }

    private String block(int depth) {
        StringBuilder block = new StringBuilder();
        for (int i = 1 + random.nextInt(4); i > 0; i--) {
            block.append(statement(depth)).append(random.nextBoolean() ? "\n" : " ");
        }
        return block.toString();
    }

    private String statement(int depth) {
        if (depth == 0) {
            return "note(" + any(NAMES) + ")";
        }
        return switch (random.nextInt(13)) {
            case 0 -> "if " + expression(2) + " then " + block(depth - 1) + "else " + block(depth - 1) + "end";
            case 1 ->
                "for i = " + random.nextInt(4) + "," + random.nextInt(6) + " do note(i) " + block(depth - 1) + "end";
            case 2 ->
                "for k, v in pairs({" + constant() + "," + constant() + ",x=" + constant() + "}) do note(k, v) "
                        + block(depth - 1) + "end";
            case 3 -> "local " + any(NAMES) + " = " + bounded(expression(2));
            case 4 -> any(NAMES) + " = " + bounded(expression(2));
            case 5 -> any(NAMES) + ", " + any(NAMES) + " = " + bounded(expression(1) + ", " + expression(1));
            case 6 -> "c[" + constant() + "] = " + bounded(expression(1));
            case 7 ->
                "do local function f(a, ...) " + block(depth - 1) + "return a, ... end note(f(" + expression(1) + ","
                        + expression(1) + ")) end";
            case 8 ->
                "note(pcall(function(b) " + block(depth - 1) + "return " + expression(2) + " end, " + constant() + "))";
            case 9 ->
                "do local n = 0 while n < 3 do n = n + 1 " + block(depth - 1) + (random.nextBoolean() ? "break " : "")
                        + "end end";
            case 10 -> "do local n = 0 repeat local m = n n = n + 1 " + block(depth - 1) + "until m >= 2 end";
            case 11 ->
                "do local f = {} for i = 1, 3 do f[i] = function() i = i + 1 return i end end note(f[1](), f[1](), f[2]())"
                        + " end";
            default -> "note(" + expression(2) + ")";
        };
    }

    /** Without the operator that would double a text with each round of a loop. */
    private static String bounded(String expression) {
        return expression.replace("..", "==");
    }

    String pattern() {
        StringBuilder pattern = new StringBuilder();
        int open = 0;
        for (int i = 1 + random.nextInt(5); i > 0; i--) {
            if (random.nextInt(4) == 0) {
                pattern.append('(');
                open++;
            }
            pattern.append(any(PATTERN_PARTS));
            if (random.nextInt(3) == 0) {
                pattern.append("*+-?".charAt(random.nextInt(4)));
            }
            if (open > 0 && random.nextBoolean()) {
                pattern.append(')');
                open--;
            }
        }
        pattern.append(random.nextInt(10) == 0 ? "" : ")".repeat(open));
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(12); i > 0; i--) {
            text.append("aabbc1_x ()-".charAt(random.nextInt(12)));
        }
        String arguments = "'" + text + "', '" + pattern + "'";
        return "local r = {} for a, b in string.gmatch(" + arguments + ") do r[#r+1] = show(a, b) end "
                + "return show(r, string.find(" + arguments + "), string.match(" + arguments + ", 2), string.gsub("
                + arguments + ", '<%0%1>'), string.gsub(" + arguments + ", {a = 1, b = false}))";
    }

    /** Words in any order, most of which are no script. */
    String broken() {
        StringBuilder script = new StringBuilder(random.nextBoolean() ? "local a, b, f " : "");
        for (int i = 1 + random.nextInt(8); i > 0; i--) {
            script.append(any(WORDS)).append(random.nextInt(5) > 0 ? " " : "");
        }
        return "local a, b, f = 1, 2 if a == 2 then " + script + " end";
    }
}
