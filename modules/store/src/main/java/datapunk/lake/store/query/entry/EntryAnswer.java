package datapunk.lake.store.query.entry;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers all that sources state of one entry, and in which files. */
public final class EntryAnswer {
    private EntryAnswer() {}

    /** The entry; fault {@code entry-unknown} if there is none with this id. */
    public static Answer of(LakeSnapshot snapshot, EntryQuestions.Entry question) {
        ZoneId viewer = ZoneId.of(question.zone());
        List<Told> thing = find(snapshot, question.id(), viewer)
                .orElseThrow(
                        () -> Fault.missing("entry-unknown", "Entry not found. List entries with GET /api/entries.")
                                .exception());
        long at = thing.getFirst().entry().start();
        var whereabouts = new Whereabouts(snapshot, new Period(at, at + 1), viewer);
        return JsonAnswer.of(snapshot, out -> {
            EntriesAnswer.brief(out, thing, whereabouts, EntriesAnswer.positions(snapshot, List.of(thing)));
            out.writeArrayFieldStart("statements");
            for (Told told : thing) {
                OffsetDateTime stored =
                        told.stored().isPresent() ? ItemScan.time(told.stored().getAsLong()) : null;
                for (Row row : snapshot.rows("entry_item", told.entry().id(), stored)) {
                    out.writeStartObject();
                    times(out, told, row, thing.getFirst().entry().start());
                    statement(out, snapshot, row);
                    out.writeEndObject();
                }
            }
            out.writeEndArray();
        });
    }

    /** All records of the entry with this ID. */
    static Optional<List<Told>> find(LakeSnapshot snapshot, String entryId, ZoneId viewer) {
        ItemScan.Cursor cursor = ItemScan.Cursor.parse(entryId);
        OffsetDateTime start = cursor.start();
        var id = new ItemId(start == null ? ItemId.NO_TIME : start.toInstant().toEpochMilli(), cursor.id());
        return Things.find(snapshot, id, viewer);
    }

    /** The stored times, with wall-clock time converted. A file without a time has that of its entry. */
    private static void times(JsonGenerator out, Told told, Row row, long entryStart) throws IOException {
        boolean isConverted = told.details().isWallClock()
                && !told.details().isRetimed()
                && told.entry().kind() != ObservationKind.EVENT;
        out.writeNumberField(
                "start", isConverted ? told.entry().start() : told.stored().orElse(entryStart));
        if (row.getOffsetDateTime(ItemScan.END) != null) {
            out.writeNumberField("end", isConverted ? told.entry().end() : ItemScan.millis(row, ItemScan.END));
        }
    }

    private static void statement(JsonGenerator out, LakeSnapshot snapshot, Row row) throws IOException {
        out.writeStringField("source", row.getString(ItemScan.FEED));
        text(out, "title", row.getString(ItemScan.TITLE));
        text(out, "text", row.getString(ItemScan.BODY));
        texts(out, "people", row.getArrayOfStrings(ItemScan.PEOPLE));
        texts(out, "links", row.getArrayOfStrings(ItemScan.LINKS));
        texts(out, "media", row.getArrayOfStrings(ItemScan.MEDIA));
        String attributes = row.getString(ItemScan.ATTRIBUTES);
        if (attributes != null) {
            out.writeFieldName("attributes");
            out.writeRawValue(attributes);
        }
        texts(out, "files", files(snapshot, row).toArray(new String[0]));
    }

    private static void text(JsonGenerator out, String name, @Nullable String text) throws IOException {
        if (text != null) {
            out.writeStringField(name, text);
        }
    }

    private static void texts(JsonGenerator out, String name, String @Nullable [] texts) throws IOException {
        if (texts != null && texts.length > 0) {
            out.writeFieldName(name);
            out.writeArray(texts, 0, texts.length);
        }
    }

    private static List<String> files(LakeSnapshot snapshot, Row row) {
        var files = new ArrayList<String>();
        snapshot.rows("entry_files", row.getUUID(ItemScan.ID), row.getOffsetDateTime(ItemScan.START))
                .forEach(file -> files.add(file.getString(0)));
        return files;
    }
}
