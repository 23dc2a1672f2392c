package datapunk.lake.model.export;

import datapunk.lake.model.ObservationKind;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The three shapes of records. All records of a shape have the same columns. */
public enum RecordShape {
    POINTS,
    MEASUREMENTS,
    ITEMS;

    /** The shape of the records of a kind. */
    public static RecordShape of(ObservationKind kind) {
        if (kind == ObservationKind.FIX) {
            return POINTS;
        }
        return kind.isMeasured() ? MEASUREMENTS : ITEMS;
    }

    /** The shapes of the records of these kinds. */
    public static Set<RecordShape> of(Set<ObservationKind> kinds) {
        return kinds.stream().map(RecordShape::of).collect(Collectors.toUnmodifiableSet());
    }

    /** All kinds that have this shape. */
    public Set<ObservationKind> kinds() {
        return Stream.of(ObservationKind.values())
                .filter(kind -> of(kind) == this)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** The name used in the API and in file names. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
