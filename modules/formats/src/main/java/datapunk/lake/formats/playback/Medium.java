package datapunk.lake.formats.playback;

import java.util.Locale;

/** What was played. */
public enum Medium {
    MUSIC,
    PODCAST,
    AUDIOBOOK,
    VIDEO;

    private final String code = name().toLowerCase(Locale.ROOT);

    /** The value of the attribute {@code medium}. */
    String code() {
        return code;
    }
}
