package datapunk.lake.store.query.entry;

import datapunk.lake.model.MapLinks;
import datapunk.lake.model.kind.ForeignParts;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;

/** Takes the {@link ForeignParts} of some groups out of the texts of entries. */
record ReadableExcerpts(LakeSnapshot snapshot, List<KindGroup> withheld) {
    /** Returns the records of one thing without these parts. */
    List<Told> abridge(List<Told> thing) {
        return withheld.isEmpty()
                ? thing
                : thing.stream()
                        .map(told -> mayHaveParts(told) ? abridge(told) : told)
                        .toList();
    }

    /** A statement has digits, and a shared location has a link, a position or a card. */
    private static boolean mayHaveParts(Told told) {
        return ForeignParts.occurIn(told.entry().kind())
                && (!told.details().point().isEmpty()
                        || MapLinks.namesPinFile(told.details().text())
                        || told.details().text().chars().anyMatch(c -> c == '/' || Character.isDigit(c)));
    }

    /** An excerpt may end within a statement or a link, so the whole text decides. */
    private Told abridge(Told told) {
        OffsetDateTime stored =
                told.stored().isPresent() ? ItemScan.time(told.stored().getAsLong()) : null;
        String whole = told.details().text();
        boolean isLocation = false;
        for (Row row : snapshot.rows("entry_item", told.entry().id(), stored)) {
            whole = Objects.requireNonNullElse(row.getString(ItemScan.BODY), "");
            isLocation = Objects.requireNonNullElse(row.getString(ItemScan.ATTRIBUTES), "")
                    .contains("\"isLocation\": true");
        }
        String readable = ForeignParts.remove(withheld, told.entry().kind(), whole, isLocation);
        return readable.equals(whole) ? told : told.with(told.details().withText(readable));
    }
}
