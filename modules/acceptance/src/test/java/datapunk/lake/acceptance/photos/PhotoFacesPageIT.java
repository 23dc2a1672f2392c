package datapunk.lake.acceptance.photos;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static datapunk.lake.testkit.TestXmp.RED_QUARTER;
import static datapunk.lake.testkit.TestXmp.region;
import static datapunk.lake.testkit.TestXmp.regions;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestXmp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faces in the viewer, and portraits on the pages of people. */
class PhotoFacesPageIT extends BrowserTestCase {
    PhotoFacesPageIT() {
        super(With.TOKEN);
    }

    @BeforeAll
    void fill(@TempDir Path folder) throws IOException {
        String xmp = TestXmp.packet(regions(
                640,
                480,
                region("Face", "Maja Holm", RED_QUARTER),
                region("Face", "Ole &lt;b&gt;", "0.75 0.75 0.1 0.1")));
        Files.write(
                folder.resolve("garden.jpg"),
                new TestPhoto(Instant.parse("2021-05-03T10:00:00Z"), 640, 480, 6).withXmp(xmp));
        Files.writeString(folder.resolve("contacts.vcf"), "BEGIN:VCARD\nVERSION:3.0\nFN:Maja Holm\nEND:VCARD\n");
        load(folder);
    }

    private BrowserSession openViewer() {
        String id = new LakeHttp(lake)
                .json("/api/photos")
                .getJsonArray("photos")
                .getJsonObject(0)
                .getString("id");
        BrowserSession session = open(Screen.DESKTOP);
        session.page.navigate(lake.link());
        session.awaitIdle().go("#/photos?photo=" + id);
        assertThat(session.byTestId("large-photo")).isVisible();
        assertThat(session.byTestId("photo-people")).hasText("Maja Holm, Ole <b>");
        return session;
    }

    @Test
    void thePointerTheKeyboardAndAButtonMarkFacesAndANameLeadsToItsPortrait() {
        try (BrowserSession session = openViewer()) {
            Locator faces = session.page.getByTestId("face");
            assertThat(faces).hasCount(0);
            BoundingBox photo = session.byTestId("large-photo").boundingBox();
            session.page.mouse().move(photo.x + 0.75 * photo.width, photo.y + 0.25 * photo.height);
            assertThat(faces).hasText(new String[] {"Maja Holm"});
            BoundingBox face = faces.boundingBox();
            assertEquals(photo.x + photo.width / 2, face.x, 2);
            assertEquals(photo.y, face.y, 2);
            assertEquals(photo.height / 2, face.height, 2);

            Locator names = session.byTestId("photo-people").locator("a");
            names.last().focus();
            assertThat(faces).hasText(new String[] {"Ole <b>"});
            session.page.keyboard().press("f");
            assertThat(faces).hasCount(2);
            session.assertAccessible();
            session.page.keyboard().press("f");
            assertThat(faces).hasCount(1);

            session.showOn(Screen.PHONE).byTestId("show-faces").click();
            assertThat(faces).hasText(new String[] {"Maja Holm", "Ole <b>"});

            names.first().click();
            assertThat(session.byTestId("person").getByTestId("portrait")).isVisible();
            session.go("#/people");
            assertThat(session.byTestId("contact").getByTestId("portrait")).isVisible();
        }
    }
}
