package datapunk.lake.acceptance.sharing;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static datapunk.lake.acceptance.support.MemberLake.problem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.BrowserSession;
import datapunk.lake.acceptance.support.BrowserTestCase;
import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.Screen;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The link to an album, for its owner and its visitors. ExifTool writes the photos' metadata, and checks the copies. */
@Tag("integrity")
class SharedAlbumIT extends BrowserTestCase {
    private static final String NAME = "<b>Spring</b> & Co";
    private static final List<String> SHAREABLE = List.of("cafe", "inferred", "nowhere", "undated");

    private Path folder;
    private GeofenceAccount owner;
    private final Map<String, String> ids = new HashMap<>();

    SharedAlbumIT() {
        super(With.TOKEN, With.CURRENT_DATE);
    }

    @BeforeAll
    void fill(@TempDir Path temporary) throws Exception {
        folder = temporary;
        Path album = Files.createDirectories(folder.resolve("photos/Spring"));
        Files.writeString(
                album.resolve("metadata.json"),
                JsonObject.of("albumData", JsonObject.of("title", NAME)).encode());
        List<String> command = new ArrayList<>(List.of("exiftool"));
        addPhoto(command, "Spring/cafe", "03T09:00", "-GPSLatitude=52.5", "-GPSLongitude=13.43");
        addPhoto(command, "Spring/inferred", "03T09:10", "-gps:all=");
        addPhoto(command, "Spring/home", "03T18:00", "-GPSLatitude=52.5", "-GPSLongitude=13.4");
        addPhoto(command, "Spring/stale", "03T19:00", "-GPSLatitude=52.5", "-GPSLongitude=13.43");
        addPhoto(command, "Spring/sofa", "03T20:00", "-gps:all=");
        addPhoto(command, "Spring/nowhere", "28T09:00", "-gps:all=");
        addPhoto(command, "Spring/undated", "29T09:00", "-exif:all=");
        int minute = 20;
        for (String name : List.of("other", "hidden", "deleted", "removed")) {
            addPhoto(command, name, "03T09:" + minute++, "-GPSLatitude=52.5", "-GPSLongitude=13.43");
        }
        command.addAll(List.of("-common_args", "-m", "-overwrite_original", "-Comment=Secret", "-XMP:Creator=Secret"));
        OtherPrograms.run(folder.resolve("photos"), command.toArray(String[]::new));
        String video =
                "ffmpeg -v error -f lavfi -i testsrc=d=1:s=96x48 -metadata creation_time=2021-05-03T09:05:00Z clip.mp4";
        OtherPrograms.run(album, video.split(" ", -1));
        owner = new GeofenceAccount(lake, 1, lake.token());
        load(SharedLife.writePoints(folder), folder.resolve("photos"), new ChatArchives(folder).writeIphone());
        lake.settle();
        for (String query : List.of("", "?undated=true")) {
            EditClient.objects(owner.get("/api/photos" + query).getJsonArray("photos"))
                    .forEach(photo -> ids.put(photo.getString("title").replaceAll("\\..*", ""), photo.getString("id")));
        }
        ids.put("chat", ids.get(ChatArchives.PICTURE.replace(".jpg", "")));
        file("add-to-album", "Spring", "chat");
    }

    private void addPhoto(List<String> command, String name, String time, String... tags) throws IOException {
        var photo = new TestPhoto(Instant.parse("2021-05-" + time + ":00Z"), 400, 300, 1);
        Files.write(folder.resolve("photos/" + name + ".jpg"), photo.bytes());
        command.addAll(command.size() == 1 ? List.of() : List.of("-execute"));
        command.addAll(List.of(tags));
        command.add(name + ".jpg");
    }

    private void edit(JsonObject correction) {
        new EditClient(lake.client).add(correction);
    }

    private void file(String kind, String album, String... names) {
        edit(JsonObject.of("kind", kind, "album", album, "photos", findIds(List.of(names))));
    }

    private String createAlbum(String name, String... photos) {
        String id = UUID.randomUUID().toString();
        edit(JsonObject.of("kind", "create-album", "album", id, "name", name));
        file("add-to-album", id, photos);
        return id;
    }

    private void deleteAlbum(String id) {
        edit(JsonObject.of("kind", "delete-album", "album", id));
    }

    private List<String> findIds(List<String> names) {
        return names.stream()
                .map(name -> Objects.requireNonNull(ids.get(name), name))
                .toList();
    }

    /** Checks both the list and each picture of the lake. */
    private void assertShows(ShareLink link, List<String> names) {
        assertEquals(
                Set.copyOf(findIds(names)),
                EditClient.objects(link.view().getJsonArray("photos"))
                        .map(photo -> photo.getString("id"))
                        .collect(Collectors.toSet()));
        ids.forEach((name, id) -> assertEquals(
                names.contains(name) ? 200 : 404,
                link.get("/api/shared/photos/" + id).statusCode(),
                name));
    }

    private String refuse(String body) {
        return problem(400, owner.send("POST", "/api/shares", body));
    }

    @Test
    void aVisitorGetsThePhotosAndNothingElse() throws Exception {
        ShareLink link = ShareLink.create(owner, "{'album':'Spring'}");

        assertShows(link, SHAREABLE);
        JsonObject view = link.view();
        JsonArray photos = (JsonArray) view.remove("photos");
        view.remove("expires");
        assertEquals(
                "{'kind':'album','title':'" + NAME + "','from':null,'to':null,'bounds':null,'distance_m':0,"
                        + "'position':null,'days':[]}",
                view.encode().replace('"', '\''));
        assertEquals(
                JsonObject.of("id", ids.get("cafe"), "day", "2021-05-03", "width", 400, "height", 300),
                photos.getJsonObject(0));
        assertEquals(
                JsonObject.of("id", ids.get("undated"), "day", null, "width", 400, "height", 300),
                photos.getJsonObject(3));
        assertEquals("none", json(200, link.get("/api/shared/map")).getString("kind"));
        for (String path : List.of("photos/%s", "media/%s/thumbnail", "media/%s/original")) {
            assertEquals(
                    401, link.get("/api/" + path.formatted(ids.get("cafe"))).statusCode(), path);
        }
        assertEquals(0, link.listed().getInteger("chat_photos"));

        assertTrue(
                OtherPrograms.run(folder, "exiftool", "photos/Spring/cafe.jpg").matches("(?s).*Secret.*GPS.*"));
        for (int size : List.of(256, 2048)) {
            var request = link.request("/api/shared/photos/" + ids.get("cafe") + "?size=" + size);
            Files.write(
                    folder.resolve("copy"), new MediaLake(lake).send(request).body());
            String tags = OtherPrograms.run(folder, "exiftool", "-a", "-u", "-G0", "copy");
            assertTrue(tags.contains("image/jpeg") && !tags.matches("(?s).*(Secret|GPS|EXIF|XMP).*"), tags);
        }
        link.revoke();
        assertEquals(404, link.get("/api/shared/photos/" + ids.get("cafe")).statusCode());
    }

    @Test
    void whatCannotBeSharedIsRefused() {
        for (String name : List.of("home", "stale", "sofa", "chat", "clip", "other")) {
            assertEquals("photo-not-shareable", refuse("{'album':'Spring','photos':['" + ids.get(name) + "']}"), name);
        }
        assertEquals("album-empty", refuse("{'album':'Spring','photos':false}"));
        assertEquals("album-unknown", refuse("{'album':'Autumn'}"));
        assertEquals("album-unknown", refuse("{'album':'Autumn','photos':[]}"));
        for (String rest :
                List.of("7", "null", "''", "'\\u0000'", "'Spring','from':'2021-05-03'", "'Spring','live':true")) {
            assertEquals("body-malformed", refuse("{'album':" + rest + "}"), rest);
        }
        GeofenceAccount other = GeofenceAccount.join(lake, "other");
        assertEquals("album-unknown", problem(400, other.send("POST", "/api/shares/preview", "{'album':'Spring'}")));
    }

    @Test
    void laterChangesRemovePhotosAndNeverAddAny() {
        String album = createAlbum("Walks", "cafe", "nowhere", "hidden", "deleted", "removed");
        ShareLink link = ShareLink.create(owner, "{'album':'" + album + "'}");
        assertShows(link, List.of("cafe", "nowhere", "hidden", "deleted", "removed"));

        file("add-to-album", album, "other");
        file("remove-from-album", album, "removed");
        json(200, owner.send("POST", "/api/items/hide", "{'ids':['" + ids.get("hidden") + "']}"));
        json(200, owner.send("POST", "/api/items/delete", "{'ids':['" + ids.get("deleted") + "'],'originals':'keep'}"));
        assertShows(link, List.of("cafe", "nowhere"));

        json(200, owner.send("POST", "/api/items/restore", "{'ids':['" + ids.get("hidden") + "']}"));
        assertShows(link, List.of("cafe", "nowhere", "hidden"));
        String zone = json(201, owner.send("POST", "/api/privacy-zones", "{'name':'Café','lon':13.43,'lat':52.5}"))
                .getString("id");
        assertShows(link, List.of("nowhere"));
        owner.send("DELETE", "/api/privacy-zones/" + zone, "");

        edit(JsonObject.of("kind", "rename-album", "album", album, "name", "Strolls"));
        assertEquals("Strolls", link.view().getString("title"));
        deleteAlbum(album);
        assertShows(link, List.of());
        assertEquals("", link.view().getString("title"));
        assertNull(link.listed().getString("album_name"));
        link.revoke();
    }

    @Test
    void theCommandTellsAlbumsOfOneNameApartByTheirIds() {
        String first = createAlbum("Twin", "cafe", "home", "clip", "chat");
        String second = createAlbum("Twin", "other");
        var program = new LakeProgram(lake.dataFolder(), lake.database().url());

        assertTrue(program.run("share", "album", "twin").err().contains("Several albums have this name"));
        String said = program.run("share", "album", first).out();
        assertTrue(said.contains("""
                Left out: 1 photo from privacy zones or hidden places.
                Left out: 1 picture from chats.
                Left out: 1 video.
                Created a link to an album, 1 photo.
                """), said);
        assertEquals(
                "Revoked the link to an album, 1 photo.",
                program.run("share", "revoke", "Twin").out().strip());
        List.of(first, second).forEach(this::deleteAlbum);
    }

    @Test
    void theOwnerSharesAnAlbumFromItsPageAndAVisitorLeafsThroughIt() {
        String url;
        try (BrowserSession session = open(Screen.DESKTOP)) {
            session.page.navigate(lake.link());
            session.awaitIdle().go("#/photos?album=Spring");
            assertThat(session.page.locator("h1")).hasText(NAME);
            session.checkPage("album");
            session.button("Share album").press("Enter");
            session.awaitText(
                    "Left out: 3 photos from privacy zones or hidden places, 1 picture from chats and 1 video.");
            session.awaitText("4 of 4 selected");
            session.page.getByLabel("Photo of 28 May 2021").click();
            session.checkPage("album-share-dialog");
            session.button("Preview").click();
            assertThat(session.byTestId("preview").locator("h1")).hasText(NAME);
            assertThat(session.page.getByTestId("shared-photo").locator("img")).hasCount(3);
            session.button("Close preview").click();
            session.button("Create link").click();
            url = session.byTestId("share-url").innerText();
            session.awaitText("All share links").click();
            assertThat(session.byTestId("share-link")).containsText(NAME + " Photo album · 3 photos");
        }
        try (BrowserSession session = open(Screen.PHONE)) {
            session.go(url.substring(url.indexOf("share#")));
            assertThat(session.page.locator("h1")).hasText(NAME);
            assertThat(session.page).hasTitle(NAME);
            assertThat(session.byTestId("shared-facts")).hasText("3 photos · 3 May 2021");
            assertThat(session.page.getByTestId("shared-photo").locator("img")).hasCount(3);
            session.checkPage("shared-album-phone");
            session.byTestId("shared-photo").press("Enter");
            assertThat(session.page.getByAltText("Photo from 3 May 2021")).isVisible();
            session.page.keyboard().press("End");
            assertThat(session.page.getByAltText("Photo without a date")).isVisible();
        }
    }
}
