package datapunk.lake.store.day;

import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.kind.KindSelection;
import java.sql.Array;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Kinds of observations as tables hold them: an array of codes in their order. */
public final class KindCodes {
    private KindCodes() {}

    /** The codes of some kinds. */
    public static String[] of(Collection<? extends SelectableKind> kinds) {
        return kinds.stream().map(SelectableKind::code).sorted().toArray(String[]::new);
    }

    /** The kinds of an array; one that only a newer version knows is left out. */
    public static Set<SelectableKind> of(Array array) throws SQLException {
        return KindSelection.decode(List.of((String[]) array.getArray()));
    }
}
