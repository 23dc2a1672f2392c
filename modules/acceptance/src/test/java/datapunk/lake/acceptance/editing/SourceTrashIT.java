package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a source has in its trash is hidden. The newest export decides, unless the user has. */
@Tag("integrity")
class SourceTrashIT {
    private static final List<String> ALL =
            List.of("document plan.txt", "media 1f2e.jpg", "media lake.jpg", "message Offer", "note Diary");

    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private ApiAccount api = new ApiAccount(lake, lake.key());

    /** Imports a Takeout of a month in 2024 that has each item in the trash, or none. */
    private String upload(int month, boolean isTrashed) throws IOException {
        String photos = "Takeout/Google Photos/" + (isTrashed ? "Trash/" : "Photos from 2021/");
        Path zip = new ChatArchives(folder)
                .zip(
                        "takeout-20240" + month + "01T100000Z-001.zip",
                        "Takeout/Keep/Diary.json",
                        """
                        {"title":"Diary","textContent":"Rain","isTrashed":%s,"isPinned":false,"createdTimestampUsec":1620032400000000,
                         "attachments":[{"filePath":"1f2e.jpg"}]}""".formatted(isTrashed),
                        "Takeout/Keep/1f2e.jpg",
                        "07:00",
                        "Takeout/Mail/All mail.mbox",
                        """
                        From 1@xxx Mon May 03 10:00:00 +0000 2021
                        X-Gmail-Labels: %s,Opened
                        From: tom@example.org
                        Date: 3 May 2021 10:00:00 +0000
                        Subject: Offer

                        Take it.
                        """.formatted(isTrashed ? "Trash" : "Inbox"),
                        photos + "lake.jpg",
                        "09:00",
                        photos + "lake.jpg.json",
                        """
                        {"title":"lake.jpg","url":"https://photos.example/1","trashed":%s,
                         "photoTakenTime":{"timestamp":"1620032400"}}""".formatted(isTrashed),
                        "Takeout/Drive/" + (isTrashed ? "Trash/" : "") + "plan.txt",
                        "Row across the lake.");
        return new LakeHttp(lake).upload(new LakeHttp.Upload(zip)).getString("id");
    }

    private List<String> listShown() {
        return api.get("/api/shapes").getJsonArray("features").stream()
                .map(feature -> ((JsonObject) feature).getJsonObject("properties"))
                .map(record -> record.getString("kind") + " " + record.getString("title"))
                .distinct()
                .sorted()
                .toList();
    }

    private void change(String action, String route, String array, String title) {
        String id = ApiAccount.list(api.get(route), array, "title", "id").stream()
                .filter(item -> item.startsWith(title + " "))
                .findFirst()
                .orElseThrow()
                .substring(title.length() + 1);
        json(200, api.send("POST", "/api/items/" + action, "{'ids':['" + id + "']}"));
    }

    @Test
    void theNewestExportDecidesWhateverTheOrderAndTheUserOutranksIt() throws Exception {
        upload(2, true);
        upload(1, false);
        assertEquals(List.of(), listShown());
        assertEquals(
                JsonObject.of("document", 1, "media", 1, "message", 1, "note", 1),
                api.get("/api/items/removed").getJsonObject("trash"));

        String restoredAtSource = upload(3, false);
        assertEquals(ALL, listShown());
        assertEquals(0, api.get("/api/items/removed").getInteger("total"));
        lake.settle();
        change("hide", "/api/search?kind=note", "results", "Diary");
        lake.client.undo(restoredAtSource);
        assertEquals(List.of(), listShown());

        change("restore", "/api/items/removed", "items", "lake.jpg");
        assertEquals(
                1,
                json(200, api.send("POST", "/api/items/trash/restore", "{'kind':'message'}"))
                        .getInteger("restored"));
        Path export =
                ExportedZip.download(lake, "", folder.resolve("export.zip")).file();
        lake.switchToNewAccount();
        api = new ApiAccount(lake, lake.key());
        new LakeHttp(lake).upload(new LakeHttp.Upload(export));
        List<String> chosen = List.of("media lake.jpg", "message Offer");
        assertEquals(chosen, listShown());
        upload(4, true);
        assertEquals(chosen, listShown());
        upload(5, false);
        assertEquals(List.of("document plan.txt", "media lake.jpg", "message Offer"), listShown());
    }

    @Test
    void anExportShowsWhatHasLeftTheTrashUntilANewerOneOfItsSourceDecides() throws Exception {
        upload(1, true);
        change("restore", "/api/items/removed", "items", "Offer");
        upload(2, false);
        Path period = ExportedZip.download(lake, "?from=2021-05-01&to=2021-06-01", folder.resolve("period.zip"))
                .file();
        lake.switchToNewAccount();
        api = new ApiAccount(lake, lake.key());
        new LakeHttp(lake).upload(new LakeHttp.Upload(period));
        assertEquals(ALL.subList(1, ALL.size()), listShown());
        upload(3, true);
        assertEquals(List.of("message Offer"), listShown());
    }

    @Test
    void anUpgradeHidesWhatAnEarlierReleaseLeftInView() throws IOException {
        upload(1, true);
        for (String kind : api.get("/api/items/removed").getJsonObject("trash").fieldNames()) {
            json(200, api.send("POST", "/api/items/trash/restore", "{'kind':'" + kind + "'}"));
        }
        assertEquals(ALL, listShown());
        lake.database().execute("""
                delete from untrashed_item where shard_key = (select max(shard_key) from account);
                update import set trash_due = true where shard_key = (select max(shard_key) from account)""");
        api.get("/api/imports/rereadable");
        Await.until("the trash is hidden", () -> listShown().isEmpty());
    }
}
