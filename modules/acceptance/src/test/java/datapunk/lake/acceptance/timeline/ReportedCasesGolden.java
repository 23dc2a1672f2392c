package datapunk.lake.acceptance.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.TimelineLists;
import datapunk.lake.testkit.Fixtures;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Situations that users of similar programs reported. Each file is imported alone into an empty account. */
class ReportedCasesGolden {
    private static Path cases;
    private static LakeUnderTest lake;

    private final TimelineLists timeline = new TimelineLists(lake);
    private String importId;

    @BeforeAll
    static void start() {
        cases = Fixtures.folder().resolveSibling("cases").resolve("reports");
        assumeTrue(Files.isDirectory(cases), "no reported cases beside the fixtures");
        lake = PackageLake.newAccount();
    }

    @AfterAll
    static void stop() {
        if (lake != null) {
            lake.close();
        }
    }

    private void load(String file) {
        importId = lake.load(cases.resolve(file)).getString("id");
    }

    @AfterEach
    void undo() {
        lake.client.undo(importId);
        assertEquals(List.of(), timeline.stays());
        assertEquals(List.of(), timeline.moves());
    }

    private static void assertNear(String expected, Instant found) {
        assertTrue(Duration.between(Instant.parse(expected), found).abs().toMinutes() < 5, found::toString);
    }

    @Test
    void longRidesWithoutThePhoneRemoveNoDay() {
        load("long-rides-without-phone.zip");
        assertEquals(14, timeline.daysWithStays());
        assertEquals(23, timeline.stays().size());
        List<JsonObject> rides = timeline.moves().stream()
                .filter(move -> move.getInteger("distance_m") > 10_000)
                .toList();
        assertEquals(2, rides.size());
        for (JsonObject ride : rides) {
            assertEquals("cycle", ride.getString("mode"));
            assertEquals(68_000, ride.getInteger("distance_m"), 3400);
            assertEquals("gpx", ride.getJsonObject("recorded_by").getString("source"));
        }
        assertEquals(
                List.of("csv"),
                timeline.list("carried").stream()
                        .map(c -> c.getString("source"))
                        .toList());
    }

    @Test
    void virtualRidesSayNothingAboutLocation() {
        load("virtual-ride.zip");
        assertEquals(21, timeline.stays().size());
        assertTrue(timeline.moves().stream().allMatch(move -> move.getInteger("distance_m") < 5000));
        assertEquals(1, lake.client.summary().getInteger("countries"));
    }

    @Test
    void aWalkNeedsNoStay() {
        load("way-without-a-stay.gpx");
        assertEquals(List.of("walk"), timeline.modes());
        assertEquals(5000, timeline.metres(), 500);
    }

    @Test
    void movesBeforeTheFirstAndAfterTheLastStayAppear() {
        load("way-before-the-first-stay.gpx");
        assertEquals(1, timeline.stays().size());
        assertEquals(List.of("cycle", "cycle"), timeline.modes());
        assertEquals(10_000, timeline.metres(), 1000);
    }

    @Test
    void aRecordedRunWithoutItsSportIsARun(@TempDir Path folder) throws IOException {
        String run = Files.readString(Fixtures.folder().resolve("tcx/gpsbabel__gtrnctr-lap_s.tcx"));
        Path file = Files.writeString(folder.resolve("activity.tcx"), run.replaceAll(" Sport=\"\\w+\"", ""));
        importId = lake.load(file).getString("id");
        assertEquals(List.of("run"), timeline.modes());
        assertEquals(10_000, timeline.metres(), 500);
    }

    @Test
    void aFixEverySecondGivesStays() {
        load("cafe-every-second.json");
        assertEquals(3, timeline.stays().size());
        assertEquals(List.of("walk", "walk"), timeline.modes());
    }

    @Test
    void falseFixesAbroadAreKeptButNotBelieved() {
        load("false-fixes-abroad.csv");
        assertEquals(1, timeline.stays().size());
        assertEquals(List.of(), timeline.moves());
        assertEquals(1, lake.client.summary().getInteger("countries"));
        assertEquals(2, timeline.list("outliers").size());
    }

    @Test
    void aPhoneThatPausesAtHomeIsAtHome() {
        load("paused-at-home.csv");
        String day = timeline.stays().getFirst().getString("start").substring(0, 10);
        Instant noon = Instant.parse(day + "T12:00:00Z");
        JsonObject home = timeline.stays().stream()
                .filter(stay -> stay.getInstant("end").isAfter(noon))
                .findFirst()
                .orElseThrow();
        assertNear(day + "T11:17:00Z", home.getInstant("start"));
        assertNear(day + "T14:14:00Z", home.getInstant("end"));
    }

    @Test
    void aDriveOnAMotorwayIsOneDrive() {
        load("drive-on-a-motorway.csv");
        assertEquals(List.of("car"), timeline.modes());
    }

    @Test
    void aGapBetweenTwoIslandsIsAFerry() {
        load("boat-in-a-gap.gpx");
        assertEquals(List.of("ferry"), timeline.modes());
    }
}
