package datapunk.lake.formats.owntracks;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which device sent a message, as {@code user/device} in small letters. The Recorder writes the names of its
 * folders in small letters, and a message must name the same device whether it was received or read from a file.
 */
public final class DeviceName {
    /** Last parts of a topic that say what a message is about. */
    private static final Set<String> SUBJECTS =
            Set.of("event", "waypoint", "waypoints", "step", "beacon", "dump", "status", "info", "cmd");

    private static final Set<String> STORES = Set.of("rec", "last");

    private DeviceName() {}

    /** The device in a topic such as {@code owntracks/jane/phone/event}, or null. */
    public static @Nullable String ofTopic(String topic) {
        List<String> parts = Arrays.asList(topic.split("/"));
        int end = parts.size() > 2 && SUBJECTS.contains(parts.getLast()) ? parts.size() - 1 : parts.size();
        return end < 2 ? null : name(parts.get(end - 2), parts.get(end - 1));
    }

    /** The device in the path of a file of the Recorder, such as {@code rec/jane/phone/2024-03.rec}, or null. */
    static @Nullable String ofPath(String path) {
        String[] parts = path.split("/");
        int n = parts.length;
        return n >= 4 && STORES.contains(parts[n - 4]) ? name(parts[n - 3], parts[n - 2]) : null;
    }

    static String name(String user, String device) {
        return (user + "/" + device).toLowerCase(Locale.ROOT);
    }
}
