package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class EntriesIT {
    private static final Owner OWNER = KnownLake.OWNER;
    private static final long DAY = LocalDate.parse("2020-05-10").toEpochDay() * Fix.DAY;
    private static final long HOUR = 3_600_000;
    private static KnownLake lake;

    private static Item item(int id, String feed, ObservationKind kind, Span span, Texts texts, String attributes) {
        return new Item(
                new UUID(0, id),
                new UUID(0, id),
                Feed.measured(feed),
                kind,
                span,
                id % 2 == 0 ? Optional.of(Shape.point(13.4, 52.5)) : Optional.empty(),
                texts,
                attributes,
                Optional.empty(),
                0);
    }

    private static Span at(double hour, double hours) {
        long start = DAY + Math.round(hour * HOUR);
        return Span.between(start, start + Math.round(hours * HOUR));
    }

    @BeforeAll
    static void fill() throws SQLException {
        lake = new KnownLake();
        lake.load(
                OWNER,
                "ride.fit",
                List.of(),
                List.of(item(1, "fit", ObservationKind.WORKOUT, at(8, 1), Texts.of("cycling", ""), "{\"serial\":7}")));
        lake.load(
                OWNER,
                "activities.csv",
                List.of(),
                List.of(
                        item(
                                2,
                                "strava",
                                ObservationKind.WORKOUT,
                                at(8.01, 0.98),
                                Texts.of("Ride", "Into the wind" + " and on".repeat(500)),
                                "{\"distanceMeters\":20500.5}"),
                        item(3, "strava", ObservationKind.WORKOUT, at(30, 1), Texts.of("Ride", ""), "{}")));
        lake.load(
                OWNER,
                "mail.mbox",
                List.of(),
                List.of(
                        item(
                                5,
                                "mail",
                                ObservationKind.MESSAGE,
                                Span.at(DAY + HOUR),
                                new Texts("Dinner?", "At eight", List.of("Maren"), List.of(), List.of()),
                                "{}"),
                        item(7, "maps", ObservationKind.STAY, at(1, 1), Texts.of("Home", ""), "{}")));
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static JsonArray entries(long from, long to) {
        return lake.json(new EntryQuestions.Entries(OWNER, new Period(from, to), "UTC"))
                .getJsonArray("entries");
    }

    @Test
    void aDayTellsEachThingOnceInTheOrderOfTime() {
        JsonArray entries = entries(DAY, DAY + Fix.DAY);
        JsonObject mail = entries.getJsonObject(0);
        assertEquals(
                "message Dinner? At eight Maren",
                String.join(
                        " ",
                        List.of(
                                mail.getString("kind"),
                                mail.getString("title"),
                                mail.getString("text"),
                                mail.getString("person"))));
        JsonObject ride = entries.getJsonObject(1);
        assertEquals("cycling", ride.getString("title"));
        assertTrue(ride.getString("text").startsWith("Into the wind"), "the watch has no words, the website has");
        assertTrue(ride.getString("text").length() <= 300, "a day tells only the beginning");
        assertEquals(20500.5, ride.getDouble("distanceMeters"));
        assertEquals(new JsonArray().add("fit").add("strava"), ride.getJsonArray("sources"));
        assertEquals(new JsonArray().add(13.4).add(52.5), ride.getJsonArray("at"));
    }

    @Test
    void anEntryTellsAllThatItsSourcesStateAndInWhichFiles() {
        String id = entries(DAY, DAY + Fix.DAY).getJsonObject(1).getString("id");
        JsonArray statements =
                lake.json(new EntryQuestions.Entry(OWNER, id, "UTC")).getJsonArray("statements");
        assertEquals(2, statements.size());
        assertEquals(
                "Into the wind".length() + 500 * " and on".length(),
                statements.getJsonObject(1).getString("text").length());
        assertEquals(7, statements.getJsonObject(0).getJsonObject("attributes").getInteger("serial"));
        assertEquals(
                new JsonArray().add("ride.fit"), statements.getJsonObject(0).getJsonArray("files"));
        assertEquals(
                new JsonArray().add("activities.csv"),
                statements.getJsonObject(1).getJsonArray("files"));
    }

    @Test
    void theIdThatARecordHadBeforeItWasMergedFindsTheEntry() {
        String merged = entries(DAY, DAY + Fix.DAY).getJsonObject(1).getString("id");
        Item ride = item(2, "strava", ObservationKind.WORKOUT, at(8.01, 0.98), Texts.NONE, "{}");
        String former = new ItemId(ride.span().start().orElseThrow(), ride.id()).text();
        assertEquals(
                merged,
                lake.json(new EntryQuestions.Entry(OWNER, former, "UTC")).getString("id"));
    }

    @Test
    void anAppointmentTakesPlaceWhenItsRuleSaysAndAWholeDayIsOneWhereOneLives() throws SQLException {
        lake.load(
                OWNER,
                "calendar.ics",
                List.of(),
                List.of(
                        item(
                                11,
                                "ics",
                                ObservationKind.EVENT,
                                Span.between(DAY - 10 * Fix.DAY + 8 * HOUR, DAY - 10 * Fix.DAY + 9 * HOUR),
                                Texts.of("Climbing", ""),
                                "{\"UID\":\"a\",\"RRULE\":\"FREQ=DAILY;INTERVAL=10\",\"timeZone\":\"Europe/Berlin\"}"),
                        item(
                                13,
                                "ics",
                                ObservationKind.EVENT,
                                Span.between(DAY + 20 * Fix.DAY, DAY + 21 * Fix.DAY),
                                Texts.of("Birthday", ""),
                                "{\"UID\":\"b\",\"allDay\":true}")));
        assertEquals(
                List.of(DAY + 8 * HOUR),
                entries(DAY, DAY + Fix.DAY).stream()
                        .map(JsonObject.class::cast)
                        .filter(entry -> entry.getString("title").equals("Climbing"))
                        .map(entry -> entry.getLong("start"))
                        .toList());
        var period = new Period(DAY + 20 * Fix.DAY - 2 * HOUR, DAY + 21 * Fix.DAY - 2 * HOUR);
        JsonObject birthday = lake.json(new EntryQuestions.Entries(OWNER, period, "Europe/Berlin"))
                .getJsonArray("entries")
                .getJsonObject(0);
        assertEquals("Birthday", birthday.getString("title"));
        assertEquals(period.from(), birthday.getLong("start"));
        assertEquals(
                "Birthday",
                lake.json(new EntryQuestions.Entry(OWNER, birthday.getString("id"), "Europe/Berlin"))
                        .getString("title"));
    }

    @Test
    void anOccurrenceThatIsMovedFarAwayLeavesItsDayUntilThatIsUndone() throws SQLException {
        long start = Instant.parse("2030-01-07T09:00:00Z").toEpochMilli();
        long second = start + 7 * Fix.DAY;
        long moved = start + 60 * Fix.DAY;
        Item series = event(21, Span.at(start), "{\"UID\":\"c\",\"RRULE\":\"FREQ=WEEKLY;COUNT=3\"}");
        lake.load(OWNER, "series.ics", List.of(), List.of(series, event(23, Span.TIMELESS, "{}")));
        assertEquals(1, entries(second, second + 1).size());

        Item override = event(25, Span.at(moved), "{\"UID\":\"c\",\"RECURRENCE-ID\":\"20300114T090000Z\"}");
        UUID id = lake.load(OWNER, "moved.ics", List.of(), List.of(override));
        assertEquals(0, entries(second, second + 1).size());
        assertEquals(1, entries(moved, moved + 1).size());

        lake.writer.close(new StoreWriteApi.CloseImport(OWNER, id, Ledger.Status.DONE, Optional.empty()));
        lake.writer.undo(new StoreWriteApi.Undo(OWNER, id));
        assertEquals(1, entries(second, second + 1).size());
        assertEquals(0, entries(moved, moved + 1).size());
    }

    private static Item event(int id, Span span, String attributes) {
        return item(id, "ics", ObservationKind.EVENT, span, Texts.of("Choir", ""), attributes);
    }

    @Test
    void theDaysWithEntriesAreKnownAlsoWithoutAnyPosition() {
        List<String> days = lake.json(new EntryQuestions.EntryDays(OWNER)).getJsonArray("days").stream()
                .map(day -> ((JsonObject) day).getString("day"))
                .toList();
        assertTrue(days.contains("2020-05-10"), days::toString);
    }

    @Test
    void anUnknownEntryAndALongPeriodAreRefusedWithAReason() {
        String id = entries(DAY, DAY + Fix.DAY).getJsonObject(1).getString("id");
        String other = (id.startsWith("A") ? "B" : "A") + id.substring(1);
        assertEquals("entry-unknown", code(new EntryQuestions.Entry(OWNER, other, "UTC")));
        assertEquals("cursor-unknown", code(new EntryQuestions.Entry(OWNER, "x", "UTC")));
        assertEquals("period-too-long", code(new EntryQuestions.Entries(OWNER, Period.ALWAYS, "UTC")));
    }

    private static String code(Question question) {
        return assertThrows(FaultException.class, () -> lake.ask(question))
                .fault()
                .code();
    }
}
