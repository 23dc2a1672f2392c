package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Answers how many fixes each source stated, and from when to when. Reads a few rows for each source. */
final class SourcesAnswer {
    private SourcesAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Sources question) {
        Map<Long, Long> fixes = count(snapshot);
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("sources");
            for (Row row : snapshot.rows("sources")) {
                out.writeStartObject();
                out.writeStringField("feed", row.getString(1));
                out.writeNumberField("fixes", fixes.getOrDefault(row.getLong(0), 0L));
                out.writeStringField(
                        "first", Instant.ofEpochMilli(row.getLong(2)).toString());
                out.writeStringField(
                        "last", Instant.ofEpochMilli(row.getLong(3)).toString());
                out.writeEndObject();
            }
            out.writeEndArray();
        });
    }

    /** Number of fixes by stream: those in the index, and those that it does not count yet. */
    private static Map<Long, Long> count(LakeSnapshot snapshot) {
        var fixes = new HashMap<Long, Long>();
        for (Row row : snapshot.rows("totals")) {
            fixes.merge(row.getLong(0), HistogramAnswer.sum(LakeSnapshot.bytes(row, 1)), Long::sum);
        }
        snapshot.visitPending(new PendingFixes.Visitor() {
            @Override
            public void locality(long cell, long localityId) {}

            @Override
            public void day(long stream, int day, int sign, long[] sorted, int n) {
                fixes.merge(stream, (long) sign * n, Long::sum);
            }
        });
        return fixes;
    }
}
