package datapunk.lake.monitor.logs;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One event of a log, in either format.
 *
 * @param fields in order, starting with {@code time}, {@code level} and {@code logger}
 */
public record LogEntry(Map<String, String> fields) {
    /** The field with the stack trace. In text, it follows on lines of its own. */
    static final String EXCEPTION = "exception";

    /** The field with text that has no key, such as a library's message. */
    private static final String MESSAGE = "message";

    /** Messages do not escape their values, so a value ends where the next key starts. */
    private static final Pattern PAIR =
            Pattern.compile("\\G([a-z_]+)=(?:\"(.*?)\"(?= [a-z_]+=|$)|(.*?)(?= [a-z_]+=|$)) ?", Pattern.DOTALL);

    private static final Pattern SIMPLE = Pattern.compile("[^\\s\"]+");

    public LogEntry {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Adds the {@code key=value} pairs of a message. What is not such a pair, or repeats a key, stays text. */
    static void addPairs(String message, Map<String, String> fields) {
        Matcher pair = PAIR.matcher(message);
        int end = 0;
        while (pair.find() && !fields.containsKey(pair.group(1))) {
            fields.put(pair.group(1), pair.group(2) == null ? pair.group(3) : pair.group(2));
            end = pair.end();
        }
        if (end < message.length()) {
            fields.merge(MESSAGE, message.substring(end), (first, rest) -> first + " " + rest);
        }
    }

    /** The entry that starts on this line; empty for a line of a stack trace. */
    static Optional<LogEntry> parse(String line) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (line.startsWith("time=")) {
            addPairs(line, fields);
        } else if (line.startsWith("{\"time\":")) {
            try {
                new JsonObject(line).forEach(field -> fields.put(field.getKey(), String.valueOf(field.getValue())));
            } catch (DecodeException e) {
                return Optional.empty(); // cut off by a crash or a full disk
            }
        }
        return fields.isEmpty() ? Optional.empty() : Optional.of(new LogEntry(fields));
    }

    /** The value of a field, or an empty string. */
    public String get(String key) {
        return fields.getOrDefault(key, "");
    }

    /** This entry with one more line of its stack trace. */
    LogEntry continued(String line) {
        Map<String, String> more = new LinkedHashMap<>(fields);
        more.merge(EXCEPTION, line, (before, next) -> before + "\n" + next);
        return new LogEntry(more);
    }

    /** As one line of JSON. */
    public String json() {
        return new JsonObject(new LinkedHashMap<String, Object>(fields)).encode();
    }

    /** As a line of pairs, followed by the stack trace. */
    public String text() {
        var text = new StringBuilder();
        fields.forEach((key, value) -> {
            if (!key.equals(EXCEPTION)) {
                text.append(text.isEmpty() ? "" : " ").append(key).append('=');
                text.append(SIMPLE.matcher(value).matches() ? value : '"' + value + '"');
            }
        });
        return fields.containsKey(EXCEPTION) ? text + "\n" + get(EXCEPTION) : text.toString();
    }
}
