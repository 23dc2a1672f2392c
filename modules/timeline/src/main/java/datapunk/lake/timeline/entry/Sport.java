package datapunk.lake.timeline.entry;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Kinds of sport, as far as sources agree on them. */
public enum Sport {
    RUN("run", "jog", "lauf", "cour", "corr", "hardlopen"),
    RIDE("cycl", "bik", "ride", "rad", "vélo", "cicl", "bici", "fiets"),
    WALK("walk", "hik", "geh", "wander", "march", "randonn", "camin", "wandel", "trek"),
    SWIM("swim", "schwimm", "nage", "natation", "nad", "nuot", "zwem"),
    SKI("ski", "snowboard"),
    ROW("row", "ruder", "aviron", "kayak", "canoe", "paddl"),
    /** Anything else, or not stated. */
    OTHER;

    /** Words that only happen to contain the name of a sport. */
    private static final Pattern UNRELATED = Pattern.compile("tradition|skipping|throw|crunch|trunk");

    private final List<String> beginnings;

    Sport(String... beginnings) {
        this.beginnings = List.of(beginnings);
    }

    /** The sport that a source names so, in its own language. */
    public static Sport of(String name) {
        String words = UNRELATED.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(" ");
        for (Sport sport : values()) {
            if (sport.beginnings.stream().anyMatch(words::contains)) {
                return sport;
            }
        }
        return OTHER;
    }

    /** Whether two sources can mean the same sport. */
    boolean agreesWith(Sport other) {
        return this == other || this == OTHER || other == OTHER;
    }
}
