package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.ways.PlaceId;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Answers which places matter to the person, those with most time first, or which of them have no name yet. */
final class PlacesAnswer {
    static final int LON = 0;
    static final int LAT = 1;
    private static final int VISITS = 2;
    private static final int MINUTES = 3;
    private static final int FIRST = 4;
    private static final int LAST = 5;
    private static final int NAME = 6;
    private static final int NAMED = 7;
    private static final int ADDRESS = 8;

    /** The columns from {@link #ADDRESS} on. */
    private static final List<String> OPTIONAL_FIELDS = List.of("address", "street", "category");

    /** More names at once are a burden. */
    private static final int MOST_UNNAMED = 10;

    private PlacesAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Life question, Towns towns) {
        List<Row> places = new ArrayList<>();
        snapshot.rows("places").forEach(row -> {
            if (row.getOffsetDateTime(FIRST).toInstant().toEpochMilli()
                            < question.period().to()
                    && row.getOffsetDateTime(LAST).toInstant().toEpochMilli()
                            > question.period().from()) {
                places.add(row);
            }
        });
        if (question.part() == LifePart.UNNAMED) {
            places.removeIf(row -> row.getBoolean(NAMED));
            places.sort(
                    Comparator.comparing((Row row) -> row.getInteger(VISITS)).reversed());
            places.subList(Math.min(MOST_UNNAMED, places.size()), places.size()).clear();
        }
        return Page.of(places, row -> row.getInteger(LON) + "." + row.getInteger(LAT), question)
                .answer(snapshot, question, (out, row) -> write(out, row, towns));
    }

    /** Writes the fields of a row of {@code places}. */
    static void write(JsonGenerator out, Row row, Towns towns) throws IOException {
        out.writeStringField("id", id(row));
        out.writeStringField("name", row.getString(NAME));
        out.writeBooleanField("named", row.getBoolean(NAMED));
        for (int i = 0; i < OPTIONAL_FIELDS.size(); i++) {
            if (!row.getString(ADDRESS + i).isEmpty()) {
                out.writeStringField(OPTIONAL_FIELDS.get(i), row.getString(ADDRESS + i));
            }
        }
        LifeJson.position(out, row.getInteger(LON), row.getInteger(LAT));
        towns.write(out, row.getInteger(LON), row.getInteger(LAT));
        out.writeNumberField("visits", row.getInteger(VISITS));
        out.writeNumberField("minutes", row.getInteger(MINUTES));
        out.writeStringField("first", row.getOffsetDateTime(FIRST).toInstant().toString());
        out.writeStringField("last", row.getOffsetDateTime(LAST).toInstant().toString());
    }

    /** The id of a row of {@code places}. */
    static String id(Row row) {
        return PlaceId.of(row.getInteger(LON), row.getInteger(LAT));
    }
}
