package datapunk.lake.model.live;

import datapunk.lake.model.Owner;
import java.util.regex.Pattern;

/** How a member of the family is identified in OwnTracks, over HTTP and MQTT alike. */
public final class FamilyTopics {
    private static final String PREFIX = "owntracks/lake-family/";
    private static final Pattern TOPIC = Pattern.compile(PREFIX + "\\d+(/.*)?", Pattern.DOTALL);

    private FamilyTopics() {}

    /** The topic of a member's position. */
    public static String of(Owner account) {
        return PREFIX + account.shard();
    }

    /** Whether a topic is about a member, so that only the lake may publish on it. */
    public static boolean matches(String topic) {
        return TOPIC.matcher(topic).matches();
    }

    /** A member's tracker ID. It has the number of the account, and a capital letter unlike those of devices. */
    public static String createTrackerId(Owner account, String name) {
        char first = Character.toUpperCase(name.charAt(0));
        return (first >= 'A' && first <= 'Z' ? String.valueOf(first) : "F") + account.shard();
    }
}
