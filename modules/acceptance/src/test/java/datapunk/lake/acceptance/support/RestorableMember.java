package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.store.transfer.AccountTables;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A member with points, an email and a photo, who remembers what the lake answered about them. */
public final class RestorableMember {
    public static final int POINTS = 300;

    private static final List<String> QUERIES =
            List.of("/api/days?from=2015-01-01&to=2015-01-03", "/api/mail/threads", "/api/photos", "/api/notes");

    public final MemberLake.Member member;
    public final String importId;

    private final String word;
    private final byte[] photo;
    private final String photoUrl;
    private final String mailUrl;
    private final Map<String, String> answers;

    /** Joins and imports. Afterwards, the lake acts as this member. */
    public RestorableMember(LakeUnderTest lake, String name, Path folder) throws IOException, SQLException {
        member = new MemberLake(lake).join(name);
        word = "zeppelin" + name;
        photo = TestPhoto.at("2020-03-%02dT12:00:00Z".formatted(member.id())).bytes();
        lake.switchTo(member.token());
        var media = new MediaLake(lake);
        importId = media.http()
                .upload(
                        new Upload(Takeout.file(folder.resolve(name + ".json"), Takeout.records(0, POINTS))),
                        new Upload(Files.write(folder.resolve(name + ".jpg"), photo)),
                        new Upload(Files.write(
                                folder.resolve(name + ".mbox"), MediaLake.mailbox(MediaLake.mail(name, word)))))
                .getString("id");
        String note = "{\"kind\":\"set-note\",\"subject\":\"day\",\"date\":\"2015-01-01\",\"text\":\"Snow\"}";
        json(201, media.http().post("/api/corrections", new JsonObject("{\"corrections\":[" + note + "]}")));
        media.lake().settle();
        Await.until(
                "the email and the photo are listed",
                () -> media.http().text("/api/mail/threads").contains(name)
                        && media.http().text("/api/photos").contains(name + ".jpg"));
        awaitHits(lake, word, 1);
        photoUrl = media.url("media", name + ".jpg");
        mailUrl = media.url("mail", name);
        answers = ask(lake);
    }

    private static Map<String, String> ask(LakeUnderTest lake) {
        var http = new LakeHttp(lake);
        Map<String, String> found = new TreeMap<>();
        for (String query : QUERIES) {
            JsonObject answer = http.json(query);
            answer.remove("generation");
            found.put(query, answer.encode());
        }
        found.put("points", http.json("/api/summary").getValue("fixes").toString());
        return found;
    }

    public static void awaitHits(LakeUnderTest lake, String word, int hits) {
        var http = new LakeHttp(lake);
        Await.until(
                "the search finds " + word + " " + hits + " times",
                () -> http.json("/api/search/status").getLong("pending") == 0
                        && http.json("/api/search?q=" + word)
                                        .getJsonArray("results")
                                        .size()
                                == hits);
    }

    /** Checks queries, files and search on a lake that acts as this member. */
    public void assertIntact(LakeUnderTest lake) throws IOException, InterruptedException {
        assertEquals(answers, ask(lake));
        var media = new MediaLake(lake);
        assertArrayEquals(photo, media.bytes(photoUrl + "/original"));
        assertTrue(media.width(photoUrl, 256) > 0);
        assertTrue(media.text(mailUrl + "/original").contains(word));
        awaitHits(lake, word, 1);
    }

    /** A checksum for each table, of the rows that meet a condition. */
    public static Map<String, String> checksums(TestDatabase database, String condition) throws SQLException {
        List<String> tables = new ArrayList<>(List.of("account"));
        try (var connection = database.connect()) {
            tables.addAll(AccountTables.list(connection));
        }
        Map<String, String> found = new TreeMap<>();
        for (String table : tables) {
            found.put(
                    table,
                    database.queryText("select count(*) || ' rows, ' || coalesce(sum(hashtextextended(r::text, 0)), 0)"
                            + " from " + table + " r where " + condition));
        }
        return found;
    }
}
