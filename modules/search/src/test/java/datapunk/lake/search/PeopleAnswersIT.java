package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.search.PeopleApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.model.contact.BirthDate;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.store.schema.Schema;
import datapunk.lake.testkit.TestServers;
import datapunk.lake.testkit.TimeLimit;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Structured questions about the people in photos and appointments, and about birthdays. */
@TimeLimit(seconds = 300)
class PeopleAnswersIT {
    private static final String MAJA = "ATTENDEE;CN=Maja Holm:mailto:maja@example.org";
    private static final String JOOST = "ATTENDEE;CN=Joost de Vries:mailto:joost@example.org";

    private static SearchLake lake;
    private static Exports exports;
    private static AnswerLife life;

    @TempDir
    static Path folder;

    @BeforeAll
    static void start() throws Exception {
        lake = new SearchLake(
                TestServers.copyLake("migrated", empty -> Schema.prepare(Database.at(empty.url()))), folder, false);
        exports = new Exports(folder);
        life = new AnswerLife(lake, lake.newAccount());
        lake.load(
                life.owner(),
                new PeopleExports(exports)
                        .writeCards(
                                "Maja Holm\nEMAIL:maja@example.org\nBDAY:1988-02-29",
                                "Ole Berg\nBDAY:--05-17",
                                "Pia Lund\nEMAIL:pia@example.org"),
                exports.locations(List.of(new Visit("2019-04-05T00:00", "2019-04-05T12:00", 135.7681, 35.0116))),
                writePhoto("2019-03-01T12:30", "Maja Holm", "Ole Berg"),
                writePhoto("2019-04-05T03:00", "Maja Holm"),
                writePhoto("2019-04-05T04:00", "Maja Holm", "Jan Jansen"),
                writePhoto("2018-01-01T12:00"),
                AnswerLife.writeCalendar(
                        exports,
                        "Home",
                        "20190301T110000Z|Lunch|" + MAJA,
                        "20190301T180000Z|Cinema|" + MAJA + "|" + JOOST,
                        "20190601T110000Z|Picnic|" + JOOST + "|ATTENDEE;PARTSTAT=DECLINED:mailto:maja@example.org",
                        "20190701T110000Z|Shopping",
                        "20900101T110000Z|Reunion|" + MAJA + "|ATTENDEE:mailto:pia@example.org"));
        lake.correct(life.owner(), new Correction.LinkPerson("me", "photos:Jan Jansen", true));
        lake.correct(life.owner(), new Correction.NamePlace(1357681000, 350116000, "Tea House", 100));
        lake.settle(life.owner());
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @Test
    void aFirstNameMeansItsPhotoTagOnlyIfTheContactWasNeverSeen() throws Exception {
        var other = new AnswerLife(lake, lake.newAccount());
        lake.load(
                other.owner(),
                new PeopleExports(exports)
                        .writeCards("Maja Holm\nEMAIL:maja@example.org", "Pia Lund\nEMAIL:pia@example.org"),
                writePhoto("2020-05-01T12:00", "Maja", "Pia"),
                AnswerLife.writeCalendar(exports, "Home", "20190301T110000Z|Lunch|" + MAJA));
        assertEquals("2020-05-01", other.askWhenIndexed("last encounters person=Pia"));
        assertEquals("2019-03-01 Lunch", other.ask("last encounters person=Maja"));
    }

    private static Path writePhoto(String time, String... tags) throws IOException {
        long seconds = Instant.parse(time + ":00Z").getEpochSecond();
        String name = "IMG_" + seconds + ".jpg";
        var taken = JsonObject.of("timestamp", Long.toString(seconds));
        var people = new JsonArray(
                Stream.of(tags).map(tag -> JsonObject.of("name", tag)).toList());
        Path sidecar = exports.write(
                name + ".json",
                JsonObject.of("title", name, "creationTime", taken, "photoTakenTime", taken, "people", people)
                        .encode());
        var image = new BufferedImage(8, 8 + (int) (seconds % 97), BufferedImage.TYPE_INT_RGB);
        ImageIO.write(image, "jpg", sidecar.resolveSibling(name).toFile());
        return sidecar.getParent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            count photos                                               | 4
            count photos person=Maja                                   | 3
            count photos person=Pia                                    | NO_DATA
            count photos person=Maja to=2018-12-31                     | NO_DATA
            rank photos by=person                                      | Maja Holm=3, Ole Berg=1
            last encounters person=Maja                                | 2019-04-05 Tea House
            first encounters person=Maja                               | 2019-03-01 Lunch
            last encounters person=Joost                               | 2019-06-01 Picnic
            count encounters person=Maja                               | 3
            count encounters person=Maja measure=days                  | 2
            count encounters person=Maja place=Kyoto                   | 1
            count encounters person=Maja from=2019-06-01 to=2099-01-01 | 0
            count encounters person=Maja hours=13:00-14:00             | 2
            count encounters person=Pia                                | NO_DATA
            rank encounters by=person                                  | Maja Holm=3, Joost de Vries=2, Ole Berg=1
            next encounters person=Maja                                | question-invalid
            next events person=Pia                                     | 2090-01-01 Reunion
            next birthdays person=Maja from=2090-01-01                 | 2090-02-28 Maja Holm
            next birthdays person=Maja from=2091-03-01                 | 2092-02-29 Maja Holm
            next birthdays from=2090-03-01                             | 2090-05-17 Ole Berg
            last birthdays person=Ole to=2019-05-16                    | 2018-05-17 Ole Berg
            list birthdays from=1987-01-01 to=1988-03-01               | 1987-05-17 Ole Berg, 1988-02-29 Maja Holm
            count birthdays from=2019-06-01 to=2019-06-30              | 0
            count birthdays                                            | question-invalid
            next birthdays person=Pia                                  | NO_DATA
            next birthdays person_id=me                                | NO_DATA
            count contact person=Joost                                 | name-unknown
            """)
    void aQuestionHasItsAnswer(String question, String expected) {
        assertEquals(expected, life.ask(question));
    }

    @Test
    void theOwnBirthdayComesFromTheSettingOrElseFromTheOwnCard() throws Exception {
        var own = new AnswerLife(lake, lake.newAccount());
        lake.load(
                own.owner(),
                new PeopleExports(exports).writeCards("Jan Jansen\nEMAIL:jan@example.org\nBDAY:1980-07-01"));
        lake.correct(own.owner(), new Correction.LinkPerson("me", findCard(own, "Jan Jansen"), true));
        lake.settle(own.owner());
        String question = "last birthdays person_id=me to=2019-12-31";
        assertEquals("2019-07-01 Jan Jansen", own.ask(question));

        lake.correct(own.owner(), new Correction.SetBirthday(BirthDate.parse("--08-02")));
        assertEquals("2019-08-02 Jan Jansen", own.ask(question));
        assertEquals("api-key-forbidden", own.ask(question, Set.of(KindGroup.APPOINTMENTS)));
        assertEquals("NO_DATA", own.ask("next birthdays"));

        lake.correct(own.owner(), new Correction.SetBirthday(Optional.empty()));
        assertEquals("2019-07-01 Jan Jansen", own.ask(question));
    }

    private static String findCard(AnswerLife own, String name) {
        lake.settle(own.owner());
        return lake.ask(
                        PeopleApi.RESOLVE,
                        new PeopleApi.ReadPerson(own.owner(), Set.of(KindGroup.values()), name, AnswerLife.ZONE))
                .id();
    }

    @Test
    void theNextBirthdayIncludesToday() {
        var own = new AnswerLife(lake, lake.newAccount());
        LocalDate today = LocalDate.now(AnswerLife.ZONE);
        lake.correct(
                own.owner(),
                new Correction.SetBirthday(BirthDate.parse(MonthDay.from(today).toString())));
        lake.settle(own.owner());

        String next = own.ask("next birthdays person_id=me");
        assumeTrue(today.equals(LocalDate.now(AnswerLife.ZONE)), "The day has ended.");
        assertEquals(today.toString(), next);
    }

    @Test
    void hiddenRecordsGiveNoEncounterAndNoBirthday() {
        List<RemovalApi.Selection> hidden = List.of(
                life.selectEvidence("last encounters person=Joost"),
                life.selectEvidence("last encounters person=Ole"),
                life.select(findCard(life, "Maja Holm")));
        hidden.forEach(selection -> lake.ask(RemovalApi.HIDE, selection));
        try {
            assertEquals("2019-03-01 Cinema", life.askWhenIndexed("last encounters person=Joost"));
            assertEquals("NO_DATA", life.ask("last encounters person=Ole"));
            assertEquals("2019-05-17 Ole Berg", life.ask("list birthdays from=2019-01-01 to=2019-12-31"));
        } finally {
            hidden.forEach(selection -> lake.ask(RemovalApi.RESTORE, selection));
            lake.settle(life.owner());
        }
    }

    @Test
    void encountersNeedAppointmentsAndPhotos() {
        String question = "first encounters person=Joost";

        assertEquals("api-key-forbidden", life.ask(question, Set.of(KindGroup.PHOTOS)));
        assertEquals("api-key-forbidden", life.ask(question, Set.of(KindGroup.APPOINTMENTS)));
        assertEquals("2019-03-01 Cinema", life.ask(question, Set.of(KindGroup.APPOINTMENTS, KindGroup.PHOTOS)));
        assertEquals(
                "2019-04-05",
                life.ask(
                        "last encounters person=Maja",
                        Set.of(KindGroup.APPOINTMENTS, KindGroup.CONTACTS, KindGroup.PHOTOS)));
    }
}
