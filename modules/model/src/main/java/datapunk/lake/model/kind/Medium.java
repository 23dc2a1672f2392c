package datapunk.lake.model.kind;

import java.util.Locale;
import java.util.Optional;

/** What a play is of. Other items of the kind {@code watch}, such as YouTube's videos, have no medium. */
public enum Medium {
    MUSIC,
    PODCAST,
    AUDIOBOOK,
    VIDEO;

    /** The medium that the attribute {@code medium} names, or else the attribute {@code header} of Google's activities. */
    public static Optional<Medium> of(String attribute) {
        return Optional.ofNullable(
                switch (attribute) {
                    case "music", "YouTube Music", "YouTube\u00a0Music" -> MUSIC;
                    case "podcast" -> PODCAST;
                    case "audiobook" -> AUDIOBOOK;
                    case "video" -> VIDEO;
                    default -> null;
                });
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
