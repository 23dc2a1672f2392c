package datapunk.lake.acceptance.sharing;

import static datapunk.lake.acceptance.sharing.SharedLife.LAT;
import static datapunk.lake.acceptance.sharing.SharedLife.measureNearest;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links hide the places where their owner often sleeps, as one life unfolds. All places have the same latitude. */
@Tag("integrity")
class SleepingPlacesIT {
    private static final LocalDate START = LocalDate.of(2021, 3, 1);
    private static final double HOME = 13.4;
    private static final double WORK = 13.45;
    private static final double PARTNER = 13.5;
    private static final double NEW_HOME = 13.3;
    private static final double HOTEL = 10;

    @TempDir
    Path folder;

    private LakeUnderTest lake;
    private GeofenceAccount owner;

    @Test
    void everyLinkHidesThemUnlessItsOwnerShowsThem() throws IOException {
        try (LakeUnderTest started = LakeUnderTest.fresh(folder.resolve("data"))) {
            lake = started;
            owner = new GeofenceAccount(lake, 1, lake.token());
            IntToDoubleFunction bed = day -> day >= 15 && day < 22 ? HOTEL : day % 7 == 5 ? PARTNER : HOME;
            live(0, 14, bed);
            ShareLink early = shareDay(5);
            assertTrue(shows(early, PARTNER), "two nights are no habit");

            live(14, 70, bed);
            assertFalse(shows(early, PARTNER), "an existing link");
            assertTrue(shows(shareDay(17), HOTEL), "a holiday that is over");
            checkTheChoiceOfTheOwner();
            checkAnAlbum();

            live(70, 80, _ -> NEW_HOME);
            ShareLink afterTheMove = shareDay(78);
            assertFalse(shows(afterTheMove, NEW_HOME));
            assertTrue(shows(afterTheMove, WORK));

            live(80, 95, day -> HOTEL - day / 100.0);
            assertFalse(shows(shareDay(78), NEW_HOME), "on a journey soon after the move");
            live(95, 96, _ -> HOME);
            assertFalse(shows(afterTheMove, NEW_HOME), "what was hidden when the link was made");
            checkALiveLink();
        }
    }

    private void checkTheChoiceOfTheOwner() {
        var program = new LakeProgram(folder.resolve("data"), lake.database().url());
        String day = START.plusDays(12).toString();
        String said = program.run("share", "day", day, "--dry-run").out();
        String place = said.replaceFirst("(?s).*To show it, add --show (\\w+).*", "$1");
        assertFalse(shows(shareDay(12), PARTNER));
        assertTrue(shows(
                new ShareLink(
                        owner,
                        program.run("share", "day", day, "--show", place, "--json")
                                .json()),
                PARTNER));
        assertEquals(
                "shown-place-unknown",
                problem(400, owner.send("POST", "/api/shares", "{'live':true,'shown_places':['zzzzzzzzz']}")));
    }

    private void checkAnAlbum() throws IOException {
        Path album = Files.createDirectories(folder.resolve("photos/March"));
        Files.writeString(album.resolve("metadata.json"), "{\"albumData\":{\"title\":\"March\"}}");
        Files.write(
                album.resolve("work.jpg"), TestPhoto.at("2021-03-13T12:00:00Z").bytes());
        Files.write(
                album.resolve("partner.jpg"),
                TestPhoto.at("2021-03-13T22:00:00Z").bytes());
        lake.load(album.getParent());

        assertEquals(1, ShareLink.create(owner, "{'album':'March'}").created().getInteger("photos"));
        assertEquals(
                2,
                createShowing("'album':'March'").view().getJsonArray("photos").size());
    }

    /** Creates a link that shows the first place which its preview offers. */
    private ShareLink createShowing(String content) {
        JsonObject place = json(200, owner.send("POST", "/api/shares/preview", "{" + content + "}"))
                .getJsonObject("choices")
                .getJsonArray("places")
                .getJsonObject(0);
        return ShareLink.create(owner, "{" + content + ",'shown_places':['" + place.getString("id") + "']}");
    }

    private void checkALiveLink() {
        ShareLink link = ShareLink.create(owner, "{'live':true}");
        owner.report(owner.addDevice("Phone", true), List.of(GeofenceAccount.point(Instant.now(), PARTNER, LAT, 10)));
        owner.get("/api/geofences"); // waits for compaction

        assertNull(link.view().getValue("position"));
        assertTrue(shows(createShowing("'live':true"), PARTNER));
    }

    /** Imports days that are spent at work from nine to five, and then where the night is. */
    private void live(int firstDay, int endDay, IntToDoubleFunction bed) throws IOException {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n");
        Instant midnight = START.atStartOfDay().toInstant(ZoneOffset.UTC);
        for (int halfHour = firstDay * 48 + 18; halfHour < endDay * 48 + 18; halfHour++) {
            int day = (halfHour - 18) / 48;
            double night = bed.applyAsDouble(day);
            boolean isAtWork = (halfHour - 18) % 48 < 16 && night > HOTEL;
            csv.append(midnight.plusSeconds(1800L * halfHour) + "," + LAT + "," + (isAtWork ? WORK : night) + ",10\n");
        }
        lake.load(Files.writeString(folder.resolve("from-" + firstDay + ".csv"), csv));
    }

    private ShareLink shareDay(int day) {
        return ShareLink.create(owner, "{'from':'" + START.plusDays(day) + "'}");
    }

    private static boolean shows(ShareLink link, double lon) {
        return measureNearest(link.view(), lon) < 190;
    }
}
