package datapunk.lake.search.question;

/** The names in the data that a caller may read. */
public interface NameLookup {
    /** How well a text matches a name, from worst to best. */
    enum Fit {
        NONE,
        PART,
        WHOLE,
        AREA
    }

    /** Looks a text up among the names of a kind, such as {@link Cue#PLACE_NAME}. */
    Fit test(Cue kind, String text);
}
