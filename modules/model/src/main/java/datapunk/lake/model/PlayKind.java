package datapunk.lake.model;

import java.util.Locale;

/** The two parts of {@link ObservationKind#WATCH}. One source, such as YouTube, can have both. */
public enum PlayKind implements SelectableKind {
    /** Music, podcasts and audiobooks. */
    MUSIC,
    /** Films and videos. */
    FILMS;

    @Override
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public ObservationKind storedKind() {
        return ObservationKind.WATCH;
    }
}
