package datapunk.lake.mqtt.topic;

import java.util.List;
import java.util.Optional;

/** A pattern of topics with the wildcards {@code +} and {@code #} (MQTT 3.1.1, section 4.7). */
public record TopicFilter(List<String> levels) {
    /** Most characters of a topic or a filter. */
    public static final int LONGEST = 512;

    /** Reads a filter. @return empty if it is malformed, too long, or asks for a shared subscription */
    public static Optional<TopicFilter> parse(String text) {
        if (text.isEmpty() || text.length() > LONGEST || text.startsWith("$share/")) {
            return Optional.empty();
        }
        List<String> levels = List.of(text.split("/", -1));
        for (int i = 0; i < levels.size(); i++) {
            String level = levels.get(i);
            boolean wildcard = level.equals("+") || level.equals("#") && i == levels.size() - 1;
            if (!wildcard && !level.isEmpty() && !isTopic(level)) {
                return Optional.empty();
            }
        }
        return Optional.of(new TopicFilter(levels));
    }

    /** Whether something can be published under this name. */
    public static boolean isTopic(String name) {
        return !name.isEmpty()
                && name.length() <= LONGEST
                && name.indexOf('+') < 0
                && name.indexOf('#') < 0
                && name.indexOf(0) < 0;
    }

    /** Whether a topic is among those that it stands for. */
    public boolean matches(String topic) {
        if (topic.startsWith("$") && !levels.getFirst().startsWith("$")) {
            return false;
        }
        String[] names = topic.split("/", -1);
        for (int i = 0; i < levels.size(); i++) {
            String level = levels.get(i);
            if (level.equals("#")) {
                return true;
            }
            if (i == names.length || !level.equals("+") && !level.equals(names[i])) {
                return false;
            }
        }
        return names.length == levels.size();
    }

    @Override
    public String toString() {
        return String.join("/", levels);
    }
}
