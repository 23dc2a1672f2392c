package datapunk.lake.store.day;

import datapunk.lake.model.ObservationKind;
import java.sql.Array;
import java.sql.SQLException;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/** Kinds of observations as tables hold them: an array of codes in their order. */
public final class KindCodes {
    private KindCodes() {}

    /** The codes of some kinds. */
    public static String[] of(Collection<ObservationKind> kinds) {
        return kinds.stream().map(ObservationKind::code).sorted().toArray(String[]::new);
    }

    /** The kinds of an array; one that only a newer version knows is left out. */
    public static Set<ObservationKind> of(Array array) throws SQLException {
        Set<ObservationKind> kinds = EnumSet.noneOf(ObservationKind.class);
        for (Object code : (Object[]) array.getArray()) {
            ObservationKind.of(String.valueOf(code)).ifPresent(kinds::add);
        }
        return kinds;
    }
}
