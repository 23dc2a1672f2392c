package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** A lake with the life of somebody from Copenhagen who spent three days in Tokyo. */
@TimeLimit(seconds = 300)
abstract class QueryTestCase {
    static final String BOOKING = "Your hotel booking is confirmed";
    static final String INVOICE = "Ihre Rechnungen für März";
    static final String DINNER = "Dinner on Friday?";
    static final String CAFE = "Café Straße";
    static final String TOWER = "東京タワーの予約";
    static SearchLake lake;
    static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void load() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, true);
        owner = lake.newAccount();
        var exports = new Exports(folder);
        lake.load(
                owner,
                exports.mbox(
                        new Mail(
                                "2019-03-20T10:00",
                                "Granvia <desk@booking.com>",
                                BOOKING,
                                "Dear guest, we have reserved a double room in Tokyo for three nights with breakfast."),
                        new Mail(
                                "2020-04-02T08:00",
                                "Stadtwerke <post@stadtwerke.example>",
                                INVOICE,
                                "Sehr geehrte Kundin, anbei finden Sie die Rechnungen für Strom und für das Wasser."),
                        new Mail(
                                "2019-04-05T23:30",
                                "Maren Holt <maren@example.org>",
                                DINNER,
                                "Filler. ".repeat(900) + "We could eat ramen near the station. " + "More. ".repeat(99)),
                        new Mail(
                                "2021-01-01T00:30",
                                CAFE,
                                "Meet me at the Ørsted corner, it has the confirmed best cake."),
                        new Mail("2021-06-01T12:00", TOWER, "京都から行きます。서울에서 만나요")),
                exports.searches(Map.of(
                        "2019-03-30T12:00", "ramen in japan",
                        "2019-04-05T03:00", "best ramen shinjuku",
                        "2019-04-06T05:00", "train timetable",
                        "2019-04-10T12:00", "jet lag")),
                exports.locations(List.of(
                        new Visit("2019-03-10T00:00", "2019-04-03T08:00", 12.5683, 55.6761),
                        new Visit("2019-04-04T00:00", "2019-04-06T04:00", 139.7005, 35.6895),
                        new Visit("2019-04-06T06:00", "2019-04-06T09:00", 139.5467, 35.3192),
                        new Visit("2019-04-06T11:00", "2019-04-07T02:00", 139.7005, 35.6895),
                        new Visit("2019-04-07T18:00", "2019-04-20T00:00", 12.5683, 55.6761))),
                exports.calendar("a", ";VALUE=DATE:20220101", "Dentist"),
                exports.contact("Maren Holt", "Plays the bassoon"),
                exports.write("recipe.txt", "Knead the sourdough for ten minutes.")
                        .getParent());
        lake.correct(owner, new Correction.SetNote(new NoteSubject.Day(LocalDate.of(2019, 4, 5)), "Cherry blossoms"));
        lake.correct(owner, new Correction.NamePlace(1_395_467_000, 353_192_000, "Great Buddha", 100));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    static Request words(String text) {
        return Request.words(owner, text);
    }

    static Request automatic(String text) {
        return Request.automatic(owner, text);
    }

    static SearchHit first(Request request) {
        return lake.search(request).hits().getFirst();
    }

    static String refusal(Request request) {
        return assertThrows(FaultException.class, () -> lake.search(request))
                .fault()
                .code();
    }
}
