package dev.torc.settings;

import static java.util.Map.entry;

import dev.torc.protocol.text.QuotedWords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Translates memcached's options, from {@code memcached.conf} or a command line, to settings. The server then acts as
 * memcached does: it evicts, saves nothing, and has no port for Redis's clients. Options that only tune are left out.
 * Options that promise what Torc does not do are refused.
 */
public final class MemcachedOptions {
    private static final Pattern SHORT_OPTION = Pattern.compile("-[A-Za-z].*");
    private static final Map<String, Character> LETTERS = Map.ofEntries(
            entry("port", 'p'),
            entry("udp-port", 'U'),
            entry("unix-socket", 's'),
            entry("unix-mask", 'a'),
            entry("enable-shutdown", 'A'),
            entry("listen", 'l'),
            entry("daemon", 'd'),
            entry("enable-coredumps", 'r'),
            entry("user", 'u'),
            entry("memory-limit", 'm'),
            entry("disable-evictions", 'M'),
            entry("conn-limit", 'c'),
            entry("lock-memory", 'k'),
            entry("verbose", 'v'),
            entry("pidfile", 'P'),
            entry("slab-growth-factor", 'f'),
            entry("slab-min-size", 'n'),
            entry("enable-largepages", 'L'),
            entry("threads", 't'),
            entry("max-reqs-per-event", 'R'),
            entry("disable-cas", 'C'),
            entry("listen-backlog", 'b'),
            entry("protocol", 'B'),
            entry("max-item-size", 'I'),
            entry("enable-sasl", 'S'),
            entry("disable-flush-all", 'F'),
            entry("disable-dumping", 'X'),
            entry("disable-watch", 'W'),
            entry("auth-file", 'Y'),
            entry("memory-file", 'e'),
            entry("enable-ssl", 'Z'),
            entry("extended", 'o'));
    private static final String WITH_VALUE = "pUsalumcPfnDtRbBIYeoN";
    private static final String WITHOUT_EFFECT = "AdrukvPfnLDRCWN";

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<String> addresses = new ArrayList<>();
    private final List<String> withoutEffect = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private String port = "11211";
    private boolean tls;

    /**
     * @param file the text of memcached.conf, or nothing
     * @param arguments options of the command line, which win over the file's
     * @throws SettingsException with all options that are refused
     */
    public MemcachedOptions(String file, List<String> arguments) {
        settings.put("port", "0");
        settings.put("save", "");
        settings.put("maxmemory", "64mb");
        settings.put("maxmemory-policy", "volatile-cache");
        settings.put("unixsocketperm", "700");
        int number = 0;
        for (String line : ConfigText.lines(file)) {
            number++;
            if (line.startsWith("logfile")) {
                withoutEffect.add(line);
            } else if (!ConfigText.isBlankOrComment(line)) {
                read(List.of(line.replaceFirst("\\s+#.*", "").split("\\s+")), "Line " + number + ": ");
            }
        }
        read(arguments, "");
        if (!problems.isEmpty()) {
            throw SettingsException.ofLines(problems);
        }
        if (!settings.containsKey("memcached-unixsocket")) { // with a socket, memcached opens no port
            settings.put(tls ? "memcached-tls-port" : "memcached-port", port);
        }
    }

    /** Whether a file is memcached's: it has an option of one letter, and no line of redis.conf but {@code logfile}. */
    public static boolean isFile(String text) {
        List<String> lines = ConfigText.lines(text).stream()
                .filter(line -> !ConfigText.isBlankOrComment(line) && !line.startsWith("logfile"))
                .toList();
        return lines.stream().anyMatch(MemcachedOptions::isShort)
                && lines.stream().allMatch(line -> line.startsWith("-"));
    }

    static boolean isShort(String option) {
        return SHORT_OPTION.matcher(option).matches();
    }

    /** Returns the settings as lines of a file. */
    public String lines() {
        StringBuilder lines = new StringBuilder();
        settings.forEach((name, value) -> lines.append(name + " " + QuotedWords.quote(value) + "\n"));
        if (!addresses.isEmpty()) {
            lines.append("bind " + String.join(" ", addresses) + "\n");
        }
        return lines.toString();
    }

    /** Returns the options that were left out. */
    public List<String> withoutEffect() {
        return withoutEffect;
    }

    private void read(List<String> words, String where) {
        Deque<String> rest = new ArrayDeque<>(words);
        while (!rest.isEmpty()) {
            String word = rest.remove();
            try {
                readOption(shortened(word), rest);
            } catch (InvalidValueException e) {
                problems.add(where + word + "\n" + e.reason());
            }
        }
    }

    /** Turns {@code --port=1} into {@code -p1}. */
    private static String shortened(String word) {
        String[] parts = word.split("=", 2);
        Character letter = word.startsWith("--") ? LETTERS.get(parts[0].substring(2)) : null;
        return letter == null ? word : "-" + letter + (parts.length == 2 ? parts[1] : "");
    }

    private void readOption(String word, Deque<String> rest) throws InvalidValueException {
        require(isShort(word), "memcached has no such option");
        char letter = word.charAt(1);
        String behind = word.substring(2);
        if (WITH_VALUE.indexOf(letter) >= 0) {
            require(!behind.isEmpty() || !rest.isEmpty(), "a value is missing");
            translate(letter, behind.isEmpty() ? rest.remove() : behind);
            return;
        }
        translate(letter, "");
        if (!behind.isEmpty()) {
            rest.addFirst("-" + behind); // "-dM" is "-d -M"
        }
    }

    private void translate(char letter, String value) throws InvalidValueException {
        switch (letter) {
            case 'p' -> port = value;
            case 'l' -> listen(value);
            case 's' -> settings.put("memcached-unixsocket", value);
            case 'a' -> settings.put("unixsocketperm", value);
            case 'm' -> {
                require(value.matches("\\d+[mM]?"), "'" + value + "' (expected: a number of megabytes)");
                settings.put("maxmemory", value.replaceFirst("[mM]?$", "mb"));
            }
            case 'M' -> settings.put("maxmemory-policy", "noeviction");
            case 'c' -> settings.put("maxclients", value);
            case 't' -> settings.put("event-loops", value);
            case 'b' -> settings.put("tcp-backlog", value);
            case 'I' -> settings.put("memcached-item-size-max", value.replaceFirst("[kKmM]$", "$0b"));
            case 'F' -> settings.put("rename-command flushdb", "");
            case 'X' -> settings.put("rename-command keys", "");
            case 'Z' -> {
                tls = true;
                settings.putIfAbsent("tls-auth-clients", "no");
            }
            case 'o' -> {
                for (String option : value.split(",", -1)) {
                    translateExtended(option);
                }
            }
            case 'U' -> require(value.equals("0"), "Torc does not serve UDP");
            case 'B' -> require(!value.equals("binary"), "Torc serves only the text and meta protocols");
            case 'S', 'Y' ->
                throw new InvalidValueException("Torc takes its passwords from --requirepass or --aclfile");
            case 'e' -> throw new InvalidValueException("Torc keeps data over restarts by --appendonly yes");
            default -> {
                require(WITHOUT_EFFECT.indexOf(letter) >= 0, "memcached has no such option");
                withoutEffect.add(("-" + letter + " " + value).strip());
            }
        }
    }

    private void listen(String list) throws InvalidValueException {
        for (String address : list.split(",", -1)) {
            boolean hasPort = address.matches("[^:]*:\\d+|.*]:\\d+|notls:.*");
            require(!hasPort, "'" + address + "' (expected: an address alone, and the port behind -p)");
            addresses.add(QuotedWords.quote(address));
        }
    }

    private void translateExtended(String option) throws InvalidValueException {
        String[] parts = option.split("=", 2);
        String value = parts.length == 2 ? parts[1] : "";
        switch (parts[0]) {
            case "idle_timeout" -> settings.put("timeout", value);
            case "ssl_chain_cert" -> {
                settings.put("tls-cert-file", value);
                settings.putIfAbsent("tls-key-file", value);
            }
            case "ssl_key" -> settings.put("tls-key-file", value);
            case "ssl_ca_cert" -> settings.put("tls-ca-cert-file", value);
            case "ssl_ciphers" -> settings.put("tls-ciphers", value);
            case "ssl_verify_mode" ->
                settings.put("tls-auth-clients", value.equals("0") ? "no" : value.equals("1") ? "optional" : "yes");
            case "ssl_min_version" -> settings.put("tls-protocols", value.endsWith("3") ? "TLSv1.3" : "");
            case "ext_path" ->
                throw new InvalidValueException("Torc keeps values on an SSD by --ssd-dir and --ssd-size");
            default -> withoutEffect.add("-o " + option);
        }
    }

    private static void require(boolean isSo, String reason) throws InvalidValueException {
        if (!isSo) {
            throw new InvalidValueException(reason);
        }
    }
}
