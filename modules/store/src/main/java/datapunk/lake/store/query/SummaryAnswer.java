package datapunk.lake.store.query;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.RecordCounts;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.life.OverviewAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Answers {@link Question.Summary}: how many fixes and items there are, their extent, and their devices. */
final class SummaryAnswer {
    private final LakeSnapshot snapshot;
    private final TreeMap<Long, Long> fixes = new TreeMap<>();
    private final Extent extent = new Extent();

    private SummaryAnswer(LakeSnapshot snapshot) {
        this.snapshot = snapshot;
    }

    static Answer of(LakeSnapshot snapshot, Question.Summary question) {
        var summary = new SummaryAnswer(snapshot);
        summary.count();
        return JsonAnswer.of(snapshot, summary::write);
    }

    private void count() {
        for (Row row : snapshot.rows("totals")) {
            byte[] cells = LakeSnapshot.bytes(row, 1);
            fixes.merge(row.getLong(0), HistogramAnswer.sum(cells), Long::sum);
            extent.addWorld(cells);
        }
        snapshot.visitPending(new PendingFixes.Visitor() {
            @Override
            public void locality(long cell, long localityId) {}

            @Override
            public void day(long stream, int day, int sign, long[] sorted, int n) {
                fixes.merge(stream, (long) sign * n, Long::sum);
                for (int i = 0; sign > 0 && i < n; i++) {
                    extent.addFix(sorted[i]);
                }
            }
        });
        extent.refine(snapshot);
        fixes.values().removeIf(n -> n <= 0);
    }

    private void write(JsonGenerator out) throws IOException {
        Row row = snapshot.rows("summary").iterator().next();
        long total = fixes.values().stream().mapToLong(Long::longValue).sum();
        out.writeNumberField("generation", snapshot.generation());
        out.writeNumberField("fixes", total);
        out.writeStringField("first", time(row.getLong(0)));
        out.writeStringField("last", time(row.getLong(1)));
        out.writeNumberField("days", row.getLong(2));
        List<Double> bounds = total == 0 ? List.of() : extent.bounds();
        if (bounds.isEmpty()) {
            out.writeNullField("bounds");
        } else {
            out.writeArrayFieldStart("bounds");
            for (double degrees : bounds) {
                out.writeNumber(Math.round(degrees * 1e6) / 1e6);
            }
            out.writeEndArray();
        }
        writeCounts(out, total);
        sources(out);
        out.writeNumberField("countries", OverviewAnswer.countCountries(snapshot, row.getInteger(3)));
        out.writeBooleanField("sample", row.getBoolean(4));
        out.writeBooleanField("located", total > 0 || row.getBoolean(5));
    }

    private void writeCounts(JsonGenerator out, long points) throws IOException {
        Map<String, Long> stored = new TreeMap<>();
        snapshot.rows("kinds").forEach(row -> stored.put(row.getString(0), row.getLong(1)));
        Map<String, Long> features = new TreeMap<>(stored);
        features.keySet().removeIf(code -> ObservationKind.of(code).isEmpty());
        // A photo counts once with all its files, unless they are still being grouped.
        long photos = stored.getOrDefault(RecordCounts.PHOTOS, 0L) + stored.getOrDefault(RecordCounts.AUDIO, 0L);
        features.computeIfPresent(ObservationKind.MEDIA.code(), (_, files) -> photos > 0 ? photos : files);
        writeNumbers(out, "features", features);
        stored.put(ObservationKind.FIX.code(), points);
        writeNumbers(out, "counts", RecordCounts.ofStored(stored, Set.of()).toCodes());
    }

    private static void writeNumbers(JsonGenerator out, String field, Map<String, Long> numbers) throws IOException {
        out.writeObjectFieldStart(field);
        for (var number : numbers.entrySet()) {
            out.writeNumberField(number.getKey(), number.getValue());
        }
        out.writeEndObject();
    }

    private void sources(JsonGenerator out) throws IOException {
        out.writeArrayFieldStart("sources");
        for (var stream : fixes.entrySet()) {
            out.writeStartObject();
            out.writeStringField("feed", snapshot.feeds().getOrDefault(stream.getKey(), ""));
            out.writeNumberField("fixes", stream.getValue());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static @Nullable String time(@Nullable Long millis) {
        return millis == null ? null : Instant.ofEpochMilli(millis).toString();
    }
}
