package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.mail.MailModule;
import datapunk.lake.mail.chat.Chats;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.day.Locks;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The work behind the lists of conversations and documents, and their equality with the plain way. */
class ListWorkIT {
    private static final long FEBRUARY = Instant.parse("2020-02-01T00:00:00Z").toEpochMilli();

    private static Path folder;
    private static LakeUnderTest lake;
    private static LakeHttp http;
    private static String shard;

    @BeforeAll
    static void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
        loadMessages(1, 3000, 300);
        shard = lake.database().queryText("select shard_key from conversation_total");
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    /** Half of the messages are in one conversation. Whole hours make equal times and hit the ends of months. */
    private static String loadMessages(int seed, int count, int numbers) throws IOException {
        var random = new Random(seed);
        var xml = new StringBuilder("<smses count=\"" + count + "\">");
        for (int i = 0; i < count; i++) {
            xml.append("<sms address=\"+49171%d\" date=\"%d\" type=\"1\" body=\"Line %d\" contact_name=\"Name%d\" />"
                    .formatted(
                            1_000_000 + i % 2 * random.nextInt(numbers),
                            FEBRUARY + random.nextInt(60 * 24 + seed) * 3_600_000L,
                            i,
                            random.nextInt(3)));
        }
        return lake.load(Files.writeString(folder.resolve("sms-" + seed + ".xml"), xml + "</smses>"))
                .getString("id");
    }

    private static String findLongest() {
        return http.json("/api/chats?q=1711000000")
                .getJsonArray("conversations")
                .getJsonObject(0)
                .getString("id");
    }

    private static List<JsonObject> readChats() {
        String longest = "/" + findLongest() + "?zone=";
        return Stream.of(
                        "?limit=200",
                        "?offset=280",
                        "?service=sms&offset=7",
                        "?service=signal",
                        "?q=name1",
                        "?person=01711000007",
                        longest + "UTC",
                        longest + "Pacific/Kiritimati",
                        longest + "America/St_Johns")
                .map(request -> http.json("/api/chats" + request))
                .toList();
    }

    private static void compareWithMessages() throws SQLException {
        assertEquals("true", lake.database().queryText("select conversations_current(" + shard + ")::text"));
        List<JsonObject> stored = readChats();
        // The lock keeps the consumer from catching up.
        try (var connection = lake.database().connect()) {
            connection.setAutoCommit(false);
            Locks.consumer(connection, Integer.parseInt(shard), "chats");
            lake.database()
                    .execute("update consumer set gen = -gen where name = 'chats'; update conversation set t = -t");
            assertEquals(readChats(), stored);
            lake.database()
                    .execute("update consumer set gen = -gen where name = 'chats'; update conversation set t = -t");
        }
    }

    private static int countBuffers(Class<?> beside, String name, String values) throws SQLException {
        JsonObject plan = explain(beside, name, values);
        return plan.getInteger("Shared Hit Blocks") + plan.getInteger("Shared Read Blocks");
    }

    /** Counts the rows that a plan reads back from its intermediate results. */
    private static int countRowsReread(JsonObject plan) {
        int own = plan.getString("Node Type").equals("CTE Scan")
                ? plan.getInteger("Actual Rows") * plan.getInteger("Actual Loops")
                : 0;
        return own
                + plan.getJsonArray("Plans", new JsonArray()).stream()
                        .mapToInt(child -> countRowsReread((JsonObject) child))
                        .sum();
    }

    private static JsonObject explain(Class<?> beside, String name, String values) throws SQLException {
        try (var connection = lake.database().connect();
                var statement = connection.createStatement()) {
            statement.execute(Sql.of(MailModule.class, "session"));
            statement.execute("prepare counted as " + Sql.of(beside, name));
            String execute = "execute counted(" + shard + ", " + values + ")";
            statement.execute(execute);
            try (var rows = statement.executeQuery("explain (analyze, buffers, format json) " + execute)) {
                rows.next();
                return new JsonArray(rows.getString(1)).getJsonObject(0).getJsonObject("Plan");
            }
        }
    }

    @Test
    void theStoredConversationsFollowAnImportAndItsUndo() throws IOException, SQLException {
        List<JsonObject> before = readChats();
        String id = loadMessages(200, 300, 400);
        compareWithMessages();
        lake.client.undo(id);
        compareWithMessages();
        assertEquals(before, readChats());
    }

    @Test
    void aPageAndTheMonthsDoNotReadAllConversationsOrMessages() throws SQLException {
        int page = countBuffers(Chats.class, "listed", "null, 0, 10");
        assertTrue(page < 25, page + " buffers");
        int months = countBuffers(Chats.class, "months", "'" + findLongest() + "', 'Europe/Berlin'");
        assertTrue(months < 50, months + " buffers");
    }

    @Test
    void theConversationsOfAPersonAreFoundWithoutReadingTheOthers() throws SQLException {
        String aliases = "'{+491711000007,sms:Ada}'";
        int senders = countBuffers(Chats.class, "similar_senders", aliases);
        assertTrue(senders < 25, senders + " buffers");
        JsonObject candidates = explain(Chats.class, "candidates", "'{}', " + aliases);
        assertEquals(1, candidates.getInteger("Actual Rows"));
        int buffers = countBuffers(Chats.class, "candidates", "'{}', " + aliases);
        assertTrue(buffers < 25, buffers + " buffers");
    }

    @Test
    void documentsAreCountedWithoutALookupForEach() throws SQLException {
        lake.database().execute("""
                set local synchronous_commit = on;
                insert into stream (shard_key, id, feed, kind) values (%1$s, 1, 'document', 'document');
                insert into document_text (shard_key, item, t, number, stream, type, bytes, state, content, extraction)
                select %1$s, md5(n::text)::uuid, '-infinity', 0, 1, case when n > 940 then 'PDF' else 'TEXT' end, n, 'READY',
                       md5(mod(n, 980)::text)::uuid, 'CURRENT'
                from generate_series(1, 1000) n order by 2;
                insert into item (shard_key, stream, t, id, payload, stated)
                select shard_key, stream, t, item, item, 0 from document_text where bytes between 6 and 990 and bytes <> 500;
                analyze document_text
                """.formatted(shard));
        lake.database().execute("vacuum document_text");
        JsonObject list = http.json("/api/documents");
        assertEquals(979, list.getInteger("total"));
        assertEquals(JsonObject.of("pdf", 50, "text", 934), list.getJsonObject("types"));
        String values = "null, null, null, 0, 0, md5(''), 10, null, null, null, null";
        int buffers = countBuffers(Catalogue.class, "documents_list", values);
        assertTrue(buffers < 500, buffers + " buffers");
        int rows = countRowsReread(explain(Catalogue.class, "documents_list", values));
        assertTrue(rows < 500, rows + " rows");
    }
}
