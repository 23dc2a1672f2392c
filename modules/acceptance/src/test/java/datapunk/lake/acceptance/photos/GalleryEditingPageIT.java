package datapunk.lake.acceptance.photos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import com.microsoft.playwright.options.KeyboardModifier;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Selecting, hiding, downloading and correcting photos; albums; videos that need a conversion. */
@Tag("integrity")
class GalleryEditingPageIT extends BrowserTestCase {
    private Path roll;

    GalleryEditingPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws Exception {
        roll = Files.createDirectory(folder.resolve("Coast"));
        for (int day = 1; day <= 6; day++) {
            var photo = new TestPhoto(Instant.parse("2020-03-0" + day + "T12:00:00Z"), 640, 480, day == 2 ? 6 : 1);
            Files.write(roll.resolve("p" + day + ".jpg"), photo.bytes());
        }
        Files.writeString(roll.resolve("metadata.json"), "{\"albumData\": {\"title\": \"<b>Coast</b>\"}}");
        Files.writeString(roll.resolve("p1.jpg.json"), """
                {"title": "p1.jpg", "favorited": true, "photoTakenTime": {"timestamp": "1583064000"}}""");
        OtherPrograms.run(roll, "exiftool", "-overwrite_original", "-Model=EOS 6D", "-FNumber=2.8", "p1.jpg");
        // Browsers play the sound of this video, but lack its codec.
        String video = "ffmpeg -v error -f lavfi -i testsrc=d=1:s=96x48 -f lavfi -i sine=d=1 -c:v mpeg4"
                + " -metadata creation_time=2019-01-01T12:00:00Z old.mp4";
        OtherPrograms.run(roll, video.split(" ", -1));
        Path motion = Files.write(
                roll.resolve("motion.jpg"), TestPhoto.at("2018-01-01T12:00:00Z").bytes());
        Files.write(motion, Files.readAllBytes(roll.resolve("old.mp4")), StandardOpenOption.APPEND);
        lake.load(folder);
    }

    /** The viewer may still ask for a photo that has just been hidden, which the browser logs. */
    private BrowserSession open(Screen screen, String hash) {
        BrowserSession session = open(screen).expecting("Failed to load resource");
        session.page.navigate(lake.link());
        return session.awaitIdle().go(hash);
    }

    private static Locator tile(BrowserSession session, String name) {
        return session.page.locator("[data-testid=photo]:has-text('" + name + "')");
    }

    private static void assertViewing(BrowserSession session, String name) {
        assertThat(session.byTestId("viewer").locator("h2").first()).hasText(name);
    }

    @Test
    void favouritesAndAlbumsAreShownAndEdited() {
        try (BrowserSession session = open(Screen.PHONE, "#/photos?view=albums")) {
            aFavouriteShowsItsCameraAndAlbumAndIsCorrectedOnAPhone(session);
            photosAreStarredAndPutIntoANewAlbumWithUndo(session);
        }
    }

    private static void photosAreStarredAndPutIntoANewAlbumWithUndo(BrowserSession session) {
        session.showOn(Screen.DESKTOP).go("#/photos");
        tile(session, "p6.jpg").press(".");
        assertThat(tile(session, "p6.jpg").locator(".favourite")).hasCount(1);
        session.button("Undo").click();
        assertThat(tile(session, "p6.jpg").locator(".favourite")).hasCount(0);

        tile(session, "p6.jpg").press("x");
        session.button("Add to album").click();
        session.page.getByLabel("Name of the album").fill("Mr. Otter");
        session.button("Save").click();
        session.awaitText("1 photo added to an album");
        session.go("#/photos?view=albums").page.getByText("Mr. Otter").click();
        assertThat(session.byTestId("photo-total")).hasText("1 photo");
        session.button("Delete album").click();
        assertThat(session.byTestId("albums").locator("li")).hasCount(1);
    }

    @Test
    void videosPlayAndPhotosAreDownloadedAndHidden() throws IOException {
        try (BrowserSession session = open(Screen.DESKTOP, "#/photos")) {
            aVideoAndAMotionPhotoWithoutABrowserCodecAreConvertedAndPlay(session);
            severalPhotosAreDownloadedAndHiddenAndTheViewerGoesOn(session);
        }
    }

    private void severalPhotosAreDownloadedAndHiddenAndTheViewerGoesOn(BrowserSession session) throws IOException {
        session.go("#/photos");
        BoundingBox upright = tile(session, "p2.jpg").boundingBox();
        assertEquals(0.75, upright.width / upright.height, 0.01);
        assertEquals(
                tile(session, "old.mp4").boundingBox().y,
                tile(session, "motion.jpg").boundingBox().y);
        tile(session, "p6.jpg").press("x");
        tile(session, "p4.jpg").click(new Locator.ClickOptions().setModifiers(List.of(KeyboardModifier.SHIFT)));
        assertThat(session.byTestId("selection")).containsText("3 selected");
        session.assertAccessible();
        Download download = session.page.waitForDownload(
                () -> session.byTestId("download-selection").click());
        try (var zip = new ZipFile(download.path().toFile())) {
            assertEquals(
                    List.of("p4.jpg", "p5.jpg", "p6.jpg"),
                    zip.stream().map(ZipEntry::getName).sorted().toList());
            assertArrayEquals(
                    Files.readAllBytes(roll.resolve("p5.jpg")),
                    zip.getInputStream(zip.getEntry("p5.jpg")).readAllBytes());
        }
        session.byTestId("hide-item").click();
        assertThat(session.byTestId("photo-total")).hasText("5 photos");
        session.button("Undo").click();
        assertThat(session.byTestId("photo-total")).hasText("8 photos");

        tile(session, "p5.jpg").click();
        assertViewing(session, "p5.jpg");
        session.byTestId("hide-item").click();
        assertViewing(session, "p4.jpg");
        assertThat(session.byTestId("photo-number")).hasText("2 of 7");
        session.button("Undo").click();
        assertThat(session.byTestId("photo-total")).hasText("8 photos");
    }

    private static void aFavouriteShowsItsCameraAndAlbumAndIsCorrectedOnAPhone(BrowserSession session) {
        assertThat(session.byTestId("albums")).containsText("<b>Coast</b>");
        session.assertAccessible();
        session.byTestId("albums").locator("a").click();
        assertThat(session.byTestId("photo-total")).hasText("8 photos");
        session.awaitText("Favourites").click();
        assertThat(session.byTestId("photo-total")).hasText("1 photo");
        tile(session, "p1.jpg").click();
        session.byTestId("open-info").click();
        for (String fact : List.of("EOS 6D", "\u0192/2.8", "640 \u00d7 480", "<b>Coast</b>")) {
            assertThat(session.byTestId("photo-info")).containsText(fact);
        }
        session.assertAccessible();

        LocalDate day =
                LocalDate.ofInstant(BrowserSession.FIXED_NOON, ZoneOffset.UTC).withYear(2012);
        session.byTestId("photo-info").getByText("Correct date").click();
        assertThat(session.byTestId("photo-time")).hasValue("2020-03-01T13:00");
        session.byTestId("photo-time").fill(day + "T12:30");
        session.byTestId("photo-place").fill("38.71, -9.14");
        session.assertAccessible();
        session.byTestId("confirm").click();
        assertThat(session.byTestId("photo-caption")).containsText("2012, 12:30. Lisbon");
        session.go("#/memories");
        assertThat(session.byTestId("memory")).containsText("14 years ago today");
        assertThat(session.byTestId("memory").locator("a")).hasAttribute("href", "#/day/2012-01-11");
        assertThat(tile(session, "p1.jpg")).isVisible();
        session.assertAccessible();
        session.go("#/photos?view=today");
        assertThat(tile(session, "p1.jpg")).isVisible();
        session.page.keyboard().press("Control+z");
        assertThat(tile(session, "p1.jpg")).isHidden();
    }

    private static void aVideoAndAMotionPhotoWithoutABrowserCodecAreConvertedAndPlay(BrowserSession session) {
        assertThat(tile(session, "old.mp4").locator("img")).isVisible();
        session.page.evaluate(
                "() => document.addEventListener('playing', e => window.played = e.target.videoWidth, true)");
        tile(session, "old.mp4").click();
        session.awaitTrue("() => window.played === 96");
        session.byTestId("viewer").getByLabel("Next photo").click();
        assertViewing(session, "motion.jpg");
        session.page.evaluate("() => window.played = 0");
        session.byTestId("play-motion").click();
        session.awaitTrue("() => window.played === 96");
        assertThat(session.byTestId("play-motion")).hasAttribute("aria-pressed", "false");
    }
}
