package datapunk.lake.store.query.life;

import com.fasterxml.jackson.core.JsonGenerator;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.timeline.life.Gap;
import datapunk.lake.timeline.life.LocalDay;
import datapunk.lake.timeline.life.LocalDays;
import datapunk.lake.timeline.move.Move;
import io.vertx.sqlclient.Row;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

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
        Page<LocalDay> page = Page.of(days, day -> day.date().toString(), question);
        List<LocalDay> shown = page.elements()
                .subList(0, Math.min(question.limit(), page.elements().size()));
        List<Row> stays = details(snapshot, "stay", LifeJson.STAY_COLUMNS, shown);
        List<Row> moves = details(snapshot, "move", LifeJson.MOVE_COLUMNS, shown);
        return page.answer(snapshot, question, (out, day) -> {
            bounds(out, day);
            array(out, "stays", LifeJson.during(stays, day), (json, row) -> LifeJson.stay(json, row, towns));
            array(out, "moves", LifeJson.during(moves, day), (json, row) -> LifeJson.move(json, row, towns));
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

    private static List<Row> details(LakeSnapshot snapshot, String table, String columns, List<LocalDay> days) {
        if (days.isEmpty()) {
            return List.of();
        }
        var period = new Period(days.getFirst().start(), days.getLast().end());
        return LifeScan.rows(snapshot, table, columns, period, Integer.MAX_VALUE - 1, Optional.empty());
    }
}
