package datapunk.lake.model.kind;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a play is of. Other items of the kind {@code watch}, such as YouTube's videos, have no medium. */
public enum Medium {
    MUSIC,
    PODCAST,
    AUDIOBOOK,
    VIDEO;

    private static final Map<String, Medium> BY_ATTRIBUTE = Map.of(
            "music",
            MUSIC,
            "YouTube Music",
            MUSIC,
            "YouTube\u00a0Music",
            MUSIC,
            "podcast",
            PODCAST,
            "audiobook",
            AUDIOBOOK,
            "video",
            VIDEO);

    /** The medium that the attribute {@code medium} names, or else the attribute {@code header} of Google's activities. */
    public static Optional<Medium> of(String attribute) {
        return Optional.ofNullable(BY_ATTRIBUTE.get(attribute));
    }

    /** The values of those attributes that mean audio. */
    public static List<String> audioAttributes() {
        return BY_ATTRIBUTE.entrySet().stream()
                .filter(entry -> entry.getValue().isAudio())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether it is listened to. */
    public boolean isAudio() {
        return this != VIDEO;
    }

    /** The name used in attributes and the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
