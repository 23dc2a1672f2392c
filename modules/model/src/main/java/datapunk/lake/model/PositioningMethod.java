package datapunk.lake.model;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How a position was determined. The codes are stored, so their meaning never changes. */
public enum PositioningMethod {
    /** The source does not say. */
    UNSTATED(0),
    /** The source says it does not know. */
    UNKNOWN(1),
    /** Satellite. */
    GPS(2),
    /** Wireless networks. */
    WIFI(3),
    /** Mobile network cell. */
    CELL(4),
    /** Computed by the source from other positions. */
    INFERRED(5),
    /** Anything else; the word of the source is kept in the attributes. */
    OTHER(6);

    /** The word for {@link #OTHER} when the attributes already have the source's own word, as in an export. */
    public static final String OTHER_IN_ATTRIBUTES = "lake-method:other";

    private final int code;

    PositioningMethod(int code) {
        this.code = code;
    }

    /** The stored number. */
    public int code() {
        return code;
    }

    /** The method for a word of a source, in upper or lower case. */
    public static PositioningMethod ofWord(@Nullable String word) {
        if (word == null || word.isEmpty()) {
            return UNSTATED;
        }
        return switch (word.toUpperCase(Locale.ROOT)) {
            case "GPS", "GNSS", "SATELLITE" -> GPS;
            case "WIFI" -> WIFI;
            case "CELL", "NETWORK" -> CELL;
            case "INFERRED" -> INFERRED;
            case "UNKNOWN" -> UNKNOWN;
            default -> OTHER;
        };
    }
}
