package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.store.query.scan.RowBatches;
import datapunk.lake.timeline.life.Gap;
import datapunk.lake.timeline.life.LocalDay;
import datapunk.lake.timeline.life.LocalDays;
import datapunk.lake.timeline.move.Move;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Answers local days with their stays, moves and gaps. */
final class DiaryAnswer {
    private DiaryAnswer() {}

    /** Finds the days of the page first, and then reads the details of only those. */
    static Answer of(LakeSnapshot snapshot, Question.Life question, Towns towns) {
        Period around = LifeAnswer.around(question.period());
        List<Move> outlines = LifeScan.moves(snapshot, around);
        List<LocalDay> days = LocalDays.of(LifeScan.stays(snapshot, around), outlines, towns.localities()).stream()
                .filter(day -> LifeAnswer.isIn(day.date(), question.period()))
                .toList();
        Function<LocalDay, String> key = day -> day.date().toString();
        List<LocalDay> rest = Page.skipToCursor(days, key, question);
        List<LocalDay> shown = rest.subList(0, Math.min(question.limit(), rest.size()));
        Period period = shown.isEmpty()
                ? around
                : new Period(shown.getFirst().start(), shown.getLast().end());
        var stays = new DayWindow(LifeScan.rows(snapshot, "stay", LifeJson.STAY_COLUMNS, period));
        var moves = new DayWindow(LifeScan.rows(snapshot, "move", LifeJson.MOVE_COLUMNS, period));
        return new Page<>(rest.iterator(), key).answer(snapshot, question, (out, day) -> {
            bounds(out, day);
            array(out, "stays", stays.advanceTo(day), (json, row) -> LifeJson.stay(json, row, towns));
            array(out, "moves", moves.advanceTo(day), (json, row) -> LifeJson.move(json, row, towns));
            array(out, "gaps", day.gaps(), DiaryAnswer::gap);
            out.writeNumberField("distance_m", metres(outlines, day));
        });
    }

    /** Writes the date of a day, its first and last moment and its time zone. */
    static void bounds(JsonGenerator out, LocalDay day) throws IOException {
        out.writeStringField("date", day.date().toString());
        out.writeStringField("start", LifeJson.text(day.start()));
        out.writeStringField("end", LifeJson.text(day.end()));
        out.writeStringField("zone", day.zone().getId());
    }

    private static void gap(JsonGenerator out, Gap gap) throws IOException {
        out.writeStringField("start", LifeJson.text(gap.start()));
        out.writeStringField("end", LifeJson.text(gap.end()));
    }

    private static long metres(List<Move> moves, LocalDay day) {
        return moves.subList(LifeJson.firstAfter(moves, Move::end, day.start() - 1), moves.size()).stream()
                .takeWhile(move -> move.start() < day.end())
                .mapToLong(day::metresOf)
                .sum();
    }

    private static <T> void array(JsonGenerator out, String name, List<T> elements, Page.Fields<T> fields)
            throws IOException {
        out.writeArrayFieldStart(name);
        for (T element : elements) {
            out.writeStartObject();
            fields.write(out, element);
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    /** The stays or moves of one day after another. */
    private static final class DayWindow {
        private final RowBatches rows;
        private final List<Row> window = new ArrayList<>();

        DayWindow(RowBatches rows) {
            this.rows = rows;
        }

        /** The rows that overlap a day, which must follow the previous one. */
        List<Row> advanceTo(LocalDay day) {
            while (rows.hasNext() && LifeJson.millis(rows.peek(), LifeScan.START) < day.end()) {
                window.add(rows.next());
            }
            window.removeIf(row -> LifeJson.millis(row, LifeScan.END) <= day.start());
            return window;
        }
    }
}
