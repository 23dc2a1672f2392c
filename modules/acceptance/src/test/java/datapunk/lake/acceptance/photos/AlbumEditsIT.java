package datapunk.lake.acceptance.photos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.ShareLink;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The user's own albums and favourites, and changes to imported ones. */
@Tag("integrity")
class AlbumEditsIT extends PhotoTestCase {
    private static final String OWN = "5b0e7c1a-2f64-4d0b-9a53-7c2d1e8f4a60";
    private static final String EDITED = "[Otters: [a.jpg, c.jpg], Shore: [b.jpg]] [c.jpg]";

    private String token = "";
    private String imported = "";

    @BeforeEach
    void importAndEdit() throws IOException {
        token = lake.createAccount();
        lake.switchTo(token);
        imported = importTakeout("");
        assertEquals("[Coast: [a.jpg, b.jpg]] [a.jpg]", describeAll());
        save(
                name("create-album", OWN, "Otters"),
                file("add-to-album", OWN, "a.jpg", "c.jpg"),
                name("rename-album", "Coast", "Shore"),
                file("remove-from-album", "Coast", "a.jpg"),
                file("mark-favourite", "", "a.jpg", "c.jpg"),
                file("unmark-favourite", "", "a.jpg"));
        assertEquals(EDITED, describeAll());
    }

    /** Each test has its own account, and members cannot import by path. */
    @Override
    JsonObject importArchive(Path zip) throws IOException {
        JsonObject report = http.upload(new LakeHttp.Upload(zip.getFileName().toString(), zip));
        lake.settle();
        return report;
    }

    private String importTakeout(String caption) throws IOException {
        return load(
                        "Coast/metadata.json",
                        JsonObject.of("albumData", JsonObject.of("title", "Coast")),
                        "Coast/a.jpg",
                        camera("2001-07-02T10:00"),
                        "Coast/a.jpg.json",
                        sidecar("a.jpg", "2001-07-02T10:00")
                                .put("favorited", true)
                                .put("description", caption),
                        "Coast/b.jpg",
                        camera("2001-07-03T10:00"),
                        "Roll/c.jpg.json",
                        sidecar("c.jpg", "2001-07-04T10:00").put("description", caption))
                .getString("id");
    }

    private String findId(String title) {
        return photo(2001, title).getString("id");
    }

    private static JsonObject name(String kind, String album, String name) {
        return JsonObject.of("kind", kind, "album", album, "name", name);
    }

    private JsonObject file(String kind, String album, String... titles) {
        List<String> ids = Arrays.stream(titles).map(this::findId).toList();
        return JsonObject.of("kind", kind, "album", album, "photos", ids);
    }

    private String save(JsonObject... edits) {
        return new EditClient(lake.client).addAll(List.of(edits)).getFirst();
    }

    private static List<String> listTitles(List<JsonObject> items) {
        return items.stream().map(item -> item.getString("title")).sorted().toList();
    }

    private List<String> listPhotos(String filter) {
        List<String> titles = listTitles(list("/api/photos?" + filter, "photos"));
        assertEquals(titles.size(), http.json("/api/photos/sample?" + filter).getInteger("total"));
        return titles;
    }

    /** Returns each album with its photos, and then the favourites. */
    private String describeAll() {
        List<String> albums = new EditClient(lake.client)
                .listAlbums().stream()
                        .map(album -> album.getString("title") + ": " + listPhotos("album=" + album.getString("id")))
                        .sorted()
                        .toList();
        return albums + " " + listPhotos("favourite=true");
    }

    @Test
    void editsSurviveANewerTakeoutRereadingAndAnExport() throws IOException, InterruptedException {
        String newer = importTakeout("Edited since");
        load("Roll/c.jpg", plain(40));
        assertEquals(EDITED, describeAll());
        lake.client.undo(imported);
        assertEquals(
                "done",
                lake.awaitEnd(lake.client.reread(newer, false, List.of())).getString("status"));
        save(JsonObject.of("kind", "retime-photo", "photo", findId("c.jpg"), "local_time", "2001-07-20T08:00"));
        lake.settle();
        assertEquals(EDITED, describeAll());

        Path export = Files.write(folder.resolve("export.zip"), media.bytes("/api/export"));
        lake.switchToNewAccount();
        importArchive(export);
        assertEquals(EDITED, describeAll());
    }

    @Test
    void albumsAreGuardedKeptPrivateAndSearched() {
        anInvalidEditRefusesItsWholeRequest();
        aShareLinkShowsThePhotosButNoAlbums();
        searchFollowsRenamingDeletingAndUndoing();
    }

    private void searchFollowsRenamingDeletingAndUndoing() {
        assertEquals(List.of("a.jpg", "c.jpg"), listTitles(search("otters")));
        save(name("rename-album", OWN, "Beavers"));
        assertEquals(List.of(), search("otters"));
        String deletion = save(name("delete-album", OWN, ""), name("delete-album", "Coast", ""));
        assertEquals("[] [c.jpg]", describeAll());
        assertEquals(List.of(), listPhotos("album=" + OWN));
        assertEquals(List.of(), search("beavers"));
        new EditClient(lake.client).undoBatch(deletion);
        assertEquals(EDITED.replace("Otters", "Beavers"), describeAll());
        assertEquals(2, search("beavers").size());
    }

    @Test
    void aHiddenPhotoReturnsToItsAlbumsAndADeletedOneLeavesTheEdits() {
        change("hide", findId("c.jpg"));
        assertEquals("[Otters: [a.jpg], Shore: [b.jpg]] []", describeAll());
        change("restore", list("/api/items/removed", "items").getFirst().getString("id"));
        change("delete", findId("a.jpg"));
        assertEquals("[Otters: [c.jpg], Shore: [b.jpg]] [c.jpg]", describeAll());
        change("delete", findId("c.jpg"));
        assertEquals("[Otters: [], Shore: [b.jpg]] []", describeAll());
        assertFalse(http.text("/api/corrections").contains("photos"));
    }

    private void aShareLinkShowsThePhotosButNoAlbums() {
        var link = ShareLink.create(
                new GeofenceAccount(lake, 0, token), "{'from':'2001-07-01','to':'2001-07-09','photos':true}");
        assertFalse(link.list("photos").isEmpty());
        assertFalse(link.view().encode().matches("(?s).*(Otters|Shore|Coast|album|favourite).*"));
        assertEquals(401, link.get("/api/photos/albums").statusCode());
    }

    private void anInvalidEditRefusesItsWholeRequest() {
        Map.of(
                        name("create-album", OWN, "Again"),
                        "album-exists",
                        name("create-album", "Roll", "Roll"),
                        "correction-malformed",
                        name("rename-album", OWN, " "),
                        "correction-malformed",
                        name("rename-album", "Roll", "Other"),
                        "album-unknown",
                        file("add-to-album", "Coast", "a.jpg"),
                        "album-unknown",
                        file("add-to-album", OWN),
                        "correction-malformed",
                        file("add-to-album", OWN).put("photos", List.of(findId("b.jpg"), "A".repeat(32))),
                        "photo-unknown")
                .forEach((edit, code) -> {
                    var request = JsonObject.of("corrections", List.of(name("delete-album", "Coast", ""), edit));
                    String problem = http.post("/api/corrections", request).body();
                    assertTrue(problem.contains(code), problem);
                });
        assertEquals(EDITED, describeAll());
    }
}
