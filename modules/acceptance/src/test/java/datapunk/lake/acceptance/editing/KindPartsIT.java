package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Music, films and notes are counted, removed and restored on their own, also where one file has several of them. */
@Tag("integrity")
class KindPartsIT {
    /** Two songs, a video and a search. */
    static final String ACTIVITY = """
            [{"header": "YouTube Music", "title": "Watched Song", "titleUrl": "https://music.youtube.com/watch?v=aaaaaaaaaaa",
              "time": "2021-07-12T09:00:00Z", "products": ["YouTube"]},
             {"header": "YouTube Music", "title": "Watched Tune", "titleUrl": "https://music.youtube.com/watch?v=bbbbbbbbbbb",
              "time": "2021-07-13T09:00:00Z", "products": ["YouTube"]},
             {"header": "YouTube", "title": "Watched Clip", "titleUrl": "https://www.youtube.com/watch?v=ccccccccccc",
              "time": "2021-07-12T10:00:00Z", "products": ["YouTube"]},
             {"header": "Search", "title": "Searched for rye", "titleUrl": "https://www.google.com/search?q=rye",
              "time": "2021-07-12T11:00:00Z", "products": ["Search"]}]
            """;

    static final String NOTE = """
            {"color": "DEFAULT", "isTrashed": false, "isPinned": false, "isArchived": false, "textContent": "Buy rye",
             "title": "List", "userEditedTimestampUsec": 1626080400000000, "createdTimestampUsec": 1626080400000000}
            """;

    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();

    private String count(String kind) {
        return lake.client
                .countRemoval(kind, Optional.empty())
                .getJsonObject("records")
                .getMap()
                .toString();
    }

    private long remove(String kind, Optional<String> id) {
        return lake.client.remove(kind, id).getLong("removed");
    }

    private String reread(String id, String... with) {
        return lake.awaitEnd(lake.client.reread(id, false, List.of(with))).getString("id");
    }

    @Test
    void musicAndFilmsStayAwayUntilTheyAreAskedFor() {
        String id = lake.load(Takeout.file(folder.resolve("MyActivity.json"), ACTIVITY))
                .getString("id");
        assertEquals("{films=1, music=2, search=1}", count("web"));
        assertEquals("{music=2}", count("music"));
        assertEquals(2, remove("music", Optional.empty()));
        assertEquals(JsonArray.of("music"), lake.awaitEnd(id).getJsonArray("without"));
        assertEquals(2, lake.awaitEnd(id).getLong("stored"));
        id = reread(id);
        assertEquals("{films=1, search=1}", count("web"));

        assertEquals(2, remove("web", Optional.empty()));
        id = reread(id, "music");
        assertEquals("{music=2}", count("web"));
        reread(id, "web");
        assertEquals("{films=1, music=2, search=1}", count("web"));
    }

    @Test
    void aPlayStaysWhileAnotherImportHasIt() {
        Path file = Takeout.file(folder.resolve("MyActivity.json"), ACTIVITY);
        Optional<String> first = Optional.of(lake.load(file).getString("id"));
        Optional<String> second = Optional.of(lake.load(file).getString("id"));
        assertEquals(JsonObject.of(), lake.client.countRemoval("films", first).getJsonObject("records"));
        assertEquals(0, remove("films", first));
        assertEquals(
                JsonObject.of("films", 1),
                lake.client.countRemoval("web", second).getJsonObject("records"));
        assertEquals(1, remove("films", second));
        lake.awaitEnd(lake.client.startImport(List.of(file), List.of("films"), Map.of()));
        assertEquals("{music=2, search=1}", count("web"));
    }

    @Test
    void notesGoWithoutTheDocuments() {
        String id = lake.load(
                        Takeout.file(folder.resolve("List.json"), NOTE),
                        Takeout.file(folder.resolve("letter.txt"), "Dear Sam"))
                .getString("id");
        assertEquals("{document=1, note=1}", count("documents"));
        assertEquals(1, remove("notes", Optional.empty()));
        assertEquals("{document=1}", count("documents"));
        reread(id, "notes");
        try (var program = new LakeProgram(lake.dataFolder(), lake.database().url())) {
            String account =
                    lake.database().queryText("select name from account where shard_key = " + lake.readAccountId());
            LakeProgram.assertPrints(
                    1,
                    "This removes:\n  1 document\n  1 note\n",
                    program.run("remove", "documents", "--json", "--account", account));
            LakeProgram.assertPrints(
                    0, "2 records removed.", program.run("remove", "documents", "--yes", "--account", account));
        }
    }
}
