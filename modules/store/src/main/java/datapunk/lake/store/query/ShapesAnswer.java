package datapunk.lake.store.query;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.Shape;
import datapunk.lake.store.query.area.AreaShape;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.RowBatches;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads items and writes them as GeoJSON; of several payloads under one natural key it shows one. */
final class ShapesAnswer {
    private static final int MAX_LIMIT = 10_000;
    private static final Set<String> OURS =
            Set.of("id", "kind", "source", "start", "end", "parent", "title", "text", "people", "links", "media");
    private static final List<String> QUOTED =
            OURS.stream().map(name -> '"' + name + '"').toList();
    private static final int TIME_LENGTH = "2024-05-01T12:00:00.000Z".length();

    private ShapesAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Shapes question) {
        if (question.limit() < 1 || question.limit() > MAX_LIMIT) {
            throw Fault.user("limit-out-of-range", "Request 1 to 10000 shapes at a time.")
                    .exception();
        }
        var wanted = new Wanted(
                question.period(),
                AreaShape.of(question.area()).map(Shape::ewkb).orElse(null),
                question.kind().isEmpty() ? List.of() : List.of(question.kind()),
                question.newestFirst(),
                question.after().map(ItemScan.Cursor::parse),
                question.limit() + 1,
                false);
        RowBatches rows = ItemScan.read(snapshot, wanted);
        return JsonAnswer.geo(snapshot, out -> {
            out.writeStringField("type", "FeatureCollection");
            Optional<String> next = writePage(out, snapshot, rows, question.limit());
            out.writeBooleanField("more", next.isPresent());
            if (next.isPresent()) {
                out.writeStringField("next", next.get());
            }
        });
    }

    /** Writes the field {@code features}, and returns the cursor of the next page if there is one. */
    static Optional<String> writePage(JsonGenerator out, LakeSnapshot snapshot, RowBatches rows, int limit)
            throws IOException {
        out.writeFieldName("features");
        return JsonAnswer.writePage(out, snapshot, rows, limit, ShapesAnswer::write)
                .map(last -> ItemScan.Cursor.of(last).text());
    }

    private static void write(JsonGenerator out, Row row) throws IOException {
        out.writeStartObject();
        out.writeStringField("type", "Feature");
        out.writeFieldName("geometry");
        String geometry = row.getString(ItemScan.SHAPE);
        if (geometry == null) {
            out.writeNull();
        } else {
            out.writeRawValue(geometry);
        }
        out.writeObjectFieldStart("properties");
        out.writeStringField("id", String.valueOf(row.getUUID(ItemScan.ID)));
        out.writeStringField("kind", row.getString(ItemScan.KIND));
        out.writeStringField("source", row.getString(ItemScan.FEED));
        out.writeStringField("start", text(row.getOffsetDateTime(ItemScan.START)));
        out.writeStringField("end", text(row.getOffsetDateTime(ItemScan.END)));
        if (row.getUUID(ItemScan.PARENT) != null) {
            out.writeStringField("parent", row.getUUID(ItemScan.PARENT).toString());
        }
        text(out, "title", row.getString(ItemScan.TITLE));
        text(out, "text", row.getString(ItemScan.BODY));
        texts(out, "people", row.getArrayOfStrings(ItemScan.PEOPLE));
        texts(out, "links", row.getArrayOfStrings(ItemScan.LINKS));
        texts(out, "media", row.getArrayOfStrings(ItemScan.MEDIA));
        String attributes = row.getString(ItemScan.ATTRIBUTES);
        if (attributes != null) {
            attributes(out, attributes);
        }
        out.writeEndObject();
        out.writeEndObject();
    }

    private static void text(JsonGenerator out, String name, @Nullable String text) throws IOException {
        if (text != null) {
            out.writeStringField(name, text);
        }
    }

    private static void texts(JsonGenerator out, String name, String @Nullable [] texts) throws IOException {
        if (texts != null) {
            out.writeFieldName(name);
            out.writeArray(texts, 0, texts.length);
        }
    }

    /** Copies the source's own attributes; one whose name we use ourselves is written as {@code source.name}. */
    private static void attributes(JsonGenerator out, String json) throws IOException {
        if (QUOTED.stream().noneMatch(json::contains)) {
            if (json.length() > 2) {
                out.writeRaw(',');
                out.writeRaw(json, 1, json.length() - 2);
            }
            return;
        }
        try (JsonParser in = JsonAnswer.FACTORY.createParser(json)) {
            in.nextToken();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                in.nextToken();
                out.writeFieldName(OURS.contains(name) ? "source." + name : name);
                out.copyCurrentStructure(in);
            }
        }
    }

    /** A time of UTC in milliseconds, in the form of RFC 3339. */
    private static @Nullable String text(@Nullable OffsetDateTime time) {
        if (time == null) {
            return null;
        }
        OffsetDateTime utc = time.withOffsetSameInstant(ZoneOffset.UTC);
        var text = new StringBuilder(TIME_LENGTH).append(utc.toLocalDate()).append('T');
        digits(text, utc.getHour(), 10).append(':');
        digits(text, utc.getMinute(), 10).append(':');
        digits(text, utc.getSecond(), 10).append('.');
        return digits(text, utc.getNano() / 1_000_000, 100).append('Z').toString();
    }

    private static StringBuilder digits(StringBuilder text, int number, int highest) {
        for (int unit = highest; unit > 0; unit /= 10) {
            text.append((char) ('0' + number / unit % 10));
        }
        return text;
    }
}
