package dev.torc.relay;

import dev.torc.text.TextFile;
import dev.torc.text.TextFile.Line;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the properties of Kafka's clients. These ignore names that they do not know, and speak plain text unless told
 * otherwise. So a file must set {@value #PROTOCOL} if any of its lines may have been meant to.
 *
 * <p>Any other unknown name gets only a warning, because Kafka's clients do not list the names that plug-ins and
 * configuration providers use.
 */
final class KafkaProperties {
    static final String PROTOCOL = "security.protocol";

    private static final String PROTOCOL_LETTERS = "securityprotocol";
    private static final int TYPOS_MAX = 3;
    private static final Pattern SECURE_NAME = Pattern.compile("(?i)(ssl|sasl)[._-]");
    private static final Pattern SECURE_PROTOCOL = Pattern.compile("(?i)\\W*(SSL|SASL_SSL|SASL_PLAINTEXT)\\W*");
    private static final Logger LOG = LoggerFactory.getLogger(KafkaProperties.class);

    /** @param line where the property begins */
    private record Property(Line line, String name, String value) {
        boolean isKnown() {
            return AdminClientConfig.configNames().contains(name)
                    || ProducerConfig.configNames().contains(name)
                    || ConsumerConfig.configNames().contains(name);
        }

        /** A line that ends with a backslash takes the next one into its value. */
        boolean asksForSecurity() {
            return SECURE_NAME.matcher(name).lookingAt()
                    || (!isKnown() && SECURE_PROTOCOL.matcher(value).matches())
                    || value.contains(PROTOCOL)
                    || hasSchemeOfTls(value);
        }

        /** Characters outside ASCII can be invisible, or look like other letters. */
        boolean mayMeanProtocol() {
            String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
            return !isKnown()
                    && (name.chars().anyMatch(character -> character > 127)
                            || letters.contains(PROTOCOL_LETTERS)
                            || isNear(letters, PROTOCOL_LETTERS, TYPOS_MAX));
        }
    }

    private KafkaProperties() {}

    /** @throws IOException if the file cannot be read, or leaves the protocol in doubt; the message names the line */
    static Properties read(Path file) throws IOException {
        List<Property> properties = parse(TextFile.read(file));
        Properties all = new Properties();
        for (Property property : properties) {
            Object before = all.setProperty(property.name, property.value);
            if (property.name.equals(PROTOCOL) && before != null && !before.equals(property.value)) {
                throw property.line.problem(PROTOCOL + " has a second value (expected: one)");
            }
        }
        for (Property property : properties) {
            check(property, all);
        }
        return all;
    }

    private static void check(Property property, Properties all) throws IOException {
        String protocol = all.getProperty(PROTOCOL);
        if (protocol == null && (property.mayMeanProtocol() || property.asksForSecurity())) {
            throw property.line.problem(property.name
                    + (property.isKnown() ? " is about security" : " is unknown to Kafka's clients")
                    + ", and Kafka's client would speak plain text (expected: a line " + PROTOCOL
                    + "= with SSL, SASL_SSL, SASL_PLAINTEXT or PLAINTEXT)");
        }
        if (!property.isKnown()) {
            LOG.warn(
                    "{}:{}: Kafka's clients do not know this property; only a plug-in can use it",
                    property.line.file(),
                    property.line.number());
        }
    }

    /** Returns whether so many added, dropped or replaced characters can turn one text into the other. */
    private static boolean isNear(String a, String b, int typos) {
        if (typos < 0 || a.isEmpty() || b.isEmpty()) {
            return a.length() + b.length() <= typos;
        }
        return a.charAt(0) == b.charAt(0)
                ? isNear(a.substring(1), b.substring(1), typos)
                : isNear(a.substring(1), b.substring(1), typos - 1)
                        || isNear(a.substring(1), b, typos - 1)
                        || isNear(a, b.substring(1), typos - 1);
    }

    /** Returns whether addresses of brokers look like {@code SSL://host:9093}. */
    static boolean hasSchemeOfTls(String brokers) {
        return brokers.toUpperCase(Locale.ROOT).contains("SSL://");
    }

    /** Hands the JDK one property at a time, since its parser knows no line numbers. Comments may have any encoding. */
    private static List<Property> parse(TextFile file) throws IOException {
        List<Property> properties = new ArrayList<>();
        for (Iterator<Line> lines = file.lines().iterator(); lines.hasNext(); ) {
            Line first = lines.next();
            if (first.latin1().matches("(?s)[ \t\f]*[#!].*")) {
                continue;
            }
            StringBuilder text = new StringBuilder(first.utf8());
            while (goesOn(text) && lines.hasNext()) {
                text.append('\n').append(lines.next().utf8());
            }
            Properties one = new Properties();
            try {
                one.load(new StringReader(text.toString()));
            } catch (IllegalArgumentException _) {
                throw first.problem("\\u without four hexadecimal digits (expected: \\\\ for a backslash)");
            }
            one.forEach((name, value) -> properties.add(new Property(first, (String) name, (String) value)));
        }
        return properties;
    }

    /** Returns whether a text ends with an odd number of backslashes. */
    private static boolean goesOn(CharSequence text) {
        int start = text.length();
        while (start > 0 && text.charAt(start - 1) == '\\') {
            start--;
        }
        return (text.length() - start) % 2 == 1;
    }
}
