package datapunk.lake.store.query;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.index.Months;
import datapunk.lake.store.index.PackedTile;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.query.area.AreaFilter;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.tile.TilePlan;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.util.TreeMap;

/** Answers how many fixes there are over time. */
final class HistogramAnswer {
    private HistogramAnswer() {}

    static Answer of(LakeSnapshot snapshot, Question.Histogram question) {
        TreeMap<Integer, Long> bins = question.byDay()
                ? DaysAnswer.counts(snapshot, AreaFilter.EVERYWHERE, question.period())
                : byMonth(snapshot, question.period());
        return JsonAnswer.of(snapshot, out -> {
            out.writeStringField("by", question.byDay() ? "day" : "month");
            out.writeArrayFieldStart("bins");
            for (var bin : bins.entrySet()) {
                int day = question.byDay() ? bin.getKey() : Months.firstDay(bin.getKey());
                if (bin.getValue() > 0) {
                    out.writeStartObject();
                    out.writeStringField("start", LocalDate.ofEpochDay(day).toString());
                    out.writeNumberField("count", bin.getValue());
                    out.writeEndObject();
                }
            }
            out.writeEndArray();
        });
    }

    /** Whole months come from the pyramid's tile of the world; partial months at both ends are counted by day. */
    private static TreeMap<Integer, Long> byMonth(LakeSnapshot snapshot, Period period) {
        var bins = new TreeMap<Integer, Long>();
        TilePlan plan = period.always()
                ? TilePlan.of(0, new Period(Long.MIN_VALUE + 1, Long.MAX_VALUE))
                : TilePlan.of(0, period);
        if (plan.readsPyramid()) {
            for (Row row : snapshot.rows("months", plan.firstMonth(), plan.lastMonth())) {
                bins.merge(row.getInteger(0), sum(LakeSnapshot.bytes(row, 1)), Long::sum);
            }
            snapshot.visitPending(new PendingFixes.Visitor() {
                @Override
                public void locality(long cell, long localityId) {}

                @Override
                public void day(long stream, int day, int sign, long[] sorted, int n) {
                    if (plan.inPyramid(day)) {
                        bins.merge(Months.ofDay(day), (long) sign * n, Long::sum);
                    }
                }
            });
        }
        for (Period edge : plan.edges()) {
            DaysAnswer.counts(snapshot, AreaFilter.EVERYWHERE, edge)
                    .forEach((day, n) -> bins.merge(Months.ofDay(day), n, Long::sum));
        }
        return bins;
    }

    /** Total number of fixes in a pyramid row. */
    static long sum(byte[] cells) {
        var row = new PackedTile.Reader(cells);
        long sum = 0;
        while (row.next()) {
            sum += row.count();
        }
        return sum;
    }
}
