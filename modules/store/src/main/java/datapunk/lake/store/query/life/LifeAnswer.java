package datapunk.lake.store.query.life;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.query.scan.LifeScan;
import datapunk.lake.store.query.scan.RowBatches;
import datapunk.lake.timeline.life.Life;
import datapunk.lake.timeline.life.LocalDays;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.Night;
import datapunk.lake.timeline.life.Trip;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stated.Rule;
import datapunk.lake.timeline.stay.Stay;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Answers what the person did. */
public final class LifeAnswer {
    /** Stays of so many days before and after decide when a day begins and ends. */
    private static final long CONTEXT = 3 * Fix.DAY;

    /** The year 1. */
    private static final int FIRST_DAY = -719_162;

    private LifeAnswer() {}

    /** The page that was asked for. */
    public static Answer of(LakeSnapshot snapshot, Question.Life question) {
        var towns = new Towns(snapshot);
        return switch (question.part()) {
            case STAYS ->
                new Page<>(stays(snapshot, question), LifeScan::cursor)
                        .answer(snapshot, question, (out, row) -> LifeJson.stay(out, row, towns));
            case MOVES ->
                new Page<>(moves(snapshot, question), LifeScan::cursor)
                        .answer(snapshot, question, (out, row) -> LifeJson.move(out, row, towns));
            case DIARY -> DiaryAnswer.of(snapshot, question, towns);
            case UNASSIGNED -> UnassignedAnswer.of(snapshot, question, towns.localities());
            case NIGHTS -> nights(snapshot, question, towns.localities());
            case TRIPS -> trips(snapshot, question, towns.localities());
            case YEARS -> years(snapshot, question);
            case PLACES, UNNAMED -> PlacesAnswer.of(snapshot, question, towns);
            case STATEMENTS -> StatementsAnswer.of(snapshot, question);
            case CARRIED -> CarriedAnswer.of(snapshot, question);
            case CORRECTIONS -> corrections(snapshot, question);
            case NOTES -> NotesAnswer.of(snapshot, question);
            case OUTLIERS -> OutliersAnswer.of(snapshot, question);
            case RULES ->
                Page.of(List.of(Rule.values()), Rule::code, question).answer(snapshot, question, (out, rule) -> {
                    out.writeStringField("name", rule.code());
                    out.writeStringField("text", rule.text());
                });
        };
    }

    private static RowBatches stays(LakeSnapshot snapshot, Question.Life question) {
        return LifeScan.rows(
                snapshot, "stay", LifeJson.STAY_COLUMNS, question.period(), question.limit(), question.after());
    }

    private static RowBatches moves(LakeSnapshot snapshot, Question.Life question) {
        return LifeScan.rows(
                snapshot, "move", LifeJson.MOVE_COLUMNS, question.period(), question.limit(), question.after());
    }

    /** A period with the days before and after it that decide when its own days begin and end. */
    static Period around(Period period) {
        return new Period(
                period.from() == Long.MIN_VALUE ? period.from() : period.from() - CONTEXT,
                period.to() == Long.MAX_VALUE ? period.to() : period.to() + CONTEXT);
    }

    private static Life life(LakeSnapshot snapshot, Localities localities) {
        List<Correction> edits = new ArrayList<>();
        snapshot.rows("imported_trips")
                .forEach(row -> edits.add(
                        new AddTrip(new DateRange(row.getLocalDate(0), row.getLocalDate(1)), row.getString(2))));
        snapshot.rows("life_edits").forEach(row -> edits.add(CorrectionJson.read(new JsonObject(row.getString(0)))));
        return Life.of(
                LifeScan.stays(snapshot, Period.ALWAYS), LifeScan.moves(snapshot, Period.ALWAYS), localities, edits);
    }

    private static Answer nights(LakeSnapshot snapshot, Question.Life question, Localities localities) {
        List<Stay> around = LifeScan.stays(snapshot, around(question.period()));
        List<Move> moves = LifeScan.moves(snapshot, around(question.period()));
        List<Night> nights = Night.of(LocalDays.of(around, moves, localities), around, moves, localities).stream()
                .filter(night -> isIn(night.date(), question.period()))
                .toList();
        return Page.of(nights, night -> night.date().toString(), question).answer(snapshot, question, (out, night) -> {
            out.writeStringField("date", night.date().toString());
            LifeJson.locality(out, localities.of(night.stay()));
            LifeJson.position(out, night.stay().lon(), night.stay().lat());
        });
    }

    private static Answer trips(LakeSnapshot snapshot, Question.Life question, Localities localities) {
        Life life = life(snapshot, localities);
        List<Trip> trips = life.trips().stream()
                .filter(trip -> trip.start() < question.period().to()
                        && trip.end() > question.period().from())
                .toList();
        return Page.of(trips, trip -> LifeJson.text(trip.start()), question).answer(snapshot, question, (out, trip) -> {
            out.writeStringField("start", LifeJson.text(trip.start()));
            out.writeStringField("end", LifeJson.text(trip.end()));
            out.writeStringField("first_day", life.dateOf(trip.start()).toString());
            out.writeStringField("last_day", life.dateOf(trip.end()).toString());
            out.writeNumberField("nights", trip.nights());
            out.writeArrayFieldStart("towns");
            for (Trip.Stop stop : trip.stops()) {
                out.writeStartObject();
                LifeJson.locality(out, stop.locality());
                out.writeNumberField("nights", stop.nights());
                out.writeEndObject();
            }
            out.writeEndArray();
            // It comes last, so that the other CSV columns keep their positions.
            if (!trip.name().isEmpty()) {
                out.writeStringField("name", trip.name());
            }
        });
    }

    private static Answer years(LakeSnapshot snapshot, Question.Life question) {
        List<JsonObject> years = OverviewAnswer.overview(snapshot, ZoneOffset.UTC, Set.of(KindGroup.values()))
                .map(overview -> new JsonObject(overview)
                        .getJsonArray("years").stream()
                                .map(JsonObject.class::cast)
                                .filter(year -> isIn(year.getInteger("year"), question.period()))
                                .toList())
                .orElse(List.of());
        return Page.of(years, year -> year.getInteger("year").toString(), question)
                .answer(snapshot, question, (out, year) -> {
                    for (var field : year) {
                        out.writeFieldName(field.getKey());
                        out.writeRawValue(Json.encode(field.getValue()));
                    }
                });
    }

    private static boolean isIn(int year, Period period) {
        return !LocalDate.of(year, 12, 31).isBefore(first(period))
                && LocalDate.of(year, 1, 1).toEpochDay() < period.endDay();
    }

    private static Answer corrections(LakeSnapshot snapshot, Question.Life question) {
        List<Row> rows = new ArrayList<>();
        snapshot.rows("corrections").forEach(rows::add);
        return Page.of(rows, row -> row.getUUID(0).toString(), question).answer(snapshot, question, (out, row) -> {
            out.writeStringField("id", row.getUUID(0).toString());
            out.writeStringField("made", row.getOffsetDateTime(1).toInstant().toString());
            out.writeFieldName("correction");
            out.writeRawValue(row.getString(2));
        });
    }

    private static LocalDate first(Period period) {
        return LocalDate.ofEpochDay(Math.max(period.firstDay(), FIRST_DAY));
    }

    static boolean isIn(LocalDate date, Period period) {
        return date.toEpochDay() >= period.firstDay() && date.toEpochDay() < period.endDay();
    }
}
