package datapunk.lake.acceptance.mail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.ChatArchives;
import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which items came with a chat export, and who may read them. Each test has an account of its own. */
@Tag("integrity")
final class ChatFilesIT {
    private static final List<String> IPHONE =
            List.of(ChatArchives.PICTURE, "00000003-letter.txt", "Quince Cleo", "Quince party");
    private static final String ACCOUNT = "(select max(shard_key) from account)";

    private static LakeUnderTest lake;
    private static LakeHttp http;
    private static ChatArchives archives;

    @BeforeAll
    static void start(@TempDir Path folder) {
        lake = LakeUnderTest.fresh(folder.resolve("data"));
        http = new LakeHttp(lake);
        archives = new ChatArchives(folder);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    @BeforeEach
    void switchAccount() {
        lake.switchToNewAccount();
    }

    private static String upload(Path file) throws IOException {
        return http.upload(new LakeHttp.Upload(file.getFileName().toString(), file))
                .getString("id");
    }

    private static List<String> query(String sql) {
        return lake.database()
                .queryText("select array_to_string(array(" + sql + "), e'\\n')")
                .lines()
                .sorted()
                .toList();
    }

    private static List<String> listFiles(String account, String condition) {
        return query("select distinct title from chat_file join stored_item using (shard_key, stream, t, id)"
                + " where shard_key = " + account + " and " + condition);
    }

    private static List<String> listAttached(String conversation, String column) {
        return query(
                "select distinct i." + column + " from item m, attached_files(m.shard_key, m.parent, m.attributes) f,"
                        + " item_shown(f.shard_key, f.stream, f.t, f.id) i where m.shard_key = " + ACCOUNT
                        + " and m.title = '" + conversation + "'");
    }

    private static String moveToNewAccount() throws Exception {
        Path export = Files.write(archives.folder().resolve("export.zip"), new MediaLake(lake).bytes("/api/export"));
        lake.switchToNewAccount();
        return upload(export);
    }

    @Test
    void aMessageFindsTheFilesOfItsOwnExportAlsoInAnotherLake() throws Exception {
        upload(archives.writeIphone());
        upload(archives.writeAndroid("Eva"));
        upload(archives.writeAndroid("Finn"));
        assertEquals(IPHONE, listAttached("Ada", "title"));
        assertEquals(List.of("Quince for Eva"), listAttached("Eva", "body"));

        moveToNewAccount();
        assertEquals(IPHONE, listAttached("Ada", "title"));
        assertEquals(List.of("Quince for Eva"), listAttached("Eva", "body"));
        assertEquals(List.of(), query("select title from item where attributes ? 'chatFile'"));
    }

    @Test
    void ownFilesBesideAnExportAreNotPartOfItAndUndoLeavesNothing() throws IOException {
        String id = upload(archives.writeMixed());
        List<String> attached = List.of("1-x.jpg", "11_22_33_n.jpg", "lease.txt");
        assertEquals(attached, listFiles(ACCOUNT, "true"));
        assertEquals(attached, listFiles(ACCOUNT, "exclusive"));

        lake.client.undo(id);
        assertEquals(List.of(), query("select id from chat_file_source where shard_key = " + ACCOUNT));
    }

    @Test
    void otherSourcesAreKnownInEitherOrderAndWithoutTheMessages() throws Exception {
        String before = upload(archives.zip("camera.zip", "DCIM/mine.jpg", "09:11"));
        upload(archives.writeIphone());
        upload(archives.zip("drive.zip", "00000003-letter.txt", "Quince letter"));
        assertEquals(List.of("Quince Cleo", "Quince party"), listFiles(ACCOUNT, "not elsewhere"));

        lake.client.undo(before);
        lake.client.remove("chats", Optional.empty());
        String export = moveToNewAccount();
        lake.awaitEnd(lake.client.reread(export, false, List.of()));
        assertEquals(IPHONE, listFiles(ACCOUNT, "true"));
        assertEquals(List.of("00000003-letter.txt"), listFiles(ACCOUNT, "elsewhere"));
        assertEquals(List.of("00000003-letter.txt"), listFiles(ACCOUNT, "not exclusive"));
    }

    @Test
    void withoutChatsADoubtfulFileIsPrivateButNotExclusive() throws IOException {
        lake.switchTo(lake.localKey());
        List<Path> files = List.of(
                archives.writeIphone(),
                archives.writeAndroid("Eva"),
                archives.writeTelegramPages(),
                archives.writeMixed());
        lake.awaitEnd(lake.client.startImport(files, List.of("chats"), Map.of()));

        List<String> others = List.of(
                "1-x.jpg",
                "11_22_33_n.jpg",
                "lease.txt",
                "list.txt",
                "messages.html",
                "photo_1@03-05-2021_11-12-00.jpg");
        assertEquals(Stream.concat(IPHONE.stream(), others.stream()).sorted().toList(), listFiles("1", "exclusive"));
        assertEquals(List.of("own-photo.jpg"), listFiles("1", "not exclusive"));
    }

    @Test
    void filesAreFoundBeforeTheirImportEndsAndInDataThatWasStoredEarlier() throws IOException {
        String id = upload(archives.writeIphone());
        lake.client.remove("chats", Optional.empty());
        lake.settle();
        lake.database().execute("""
                do $$ begin
                    delete from chat_file_source where shard_key = %1$s;
                    update import set status = 'running' where id = '%2$s';
                    assert (select count(*) from importing_chat_files(%1$s, '{media,document,contact,event}')) = 4;
                    update import set status = 'done' where id = '%2$s';
                    perform record_chat_files(%1$s, '{%2$s}');
                end $$""".formatted(ACCOUNT, id));
        assertEquals(IPHONE, listFiles(ACCOUNT, "exclusive"));
    }

    private static GeofenceAccount createKey(String... kinds) {
        var created = http.post("/api/keys", JsonObject.of("name", kinds[0], "kinds", List.of(kinds)));
        return new GeofenceAccount(lake, 0, MemberLake.json(201, created).getString("key"));
    }

    private static List<String> search(GeofenceAccount key, String query, String field) {
        return EditClient.objects(key.get("/api/search?mode=words&" + query).getJsonArray("results"))
                .map(hit -> hit.getString(field))
                .sorted()
                .toList();
    }

    private static String callTool(GeofenceAccount key, String tool, String arguments) {
        String call = "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'" + tool + "','arguments':"
                + arguments + "}}";
        return MemberLake.json(200, key.send("POST", "/mcp", call))
                .getJsonObject("result")
                .getJsonArray("content")
                .getJsonObject(0)
                .getString("text");
    }

    @Test
    void onlyAKeyForChatsReadsAttachmentsAndUnparsedExports() throws IOException {
        upload(archives.writeIphone());
        upload(archives.writeTelegramPages());
        upload(archives.writeMixed());
        upload(archives.zip("drive.zip", "lease.txt", "Quince lease"));
        lake.client.remove("chats", Optional.empty());
        lake.settle();
        GeofenceAccount chats = createKey("chats");
        GeofenceAccount others = createKey("documents", "appointments", "contacts", "photos");

        assertEquals(
                List.of("00000003-letter.txt", "Quince Cleo", "Quince party", "messages.html"),
                search(chats, "q=quince", "title"));
        assertEquals(List.of("lease.txt", "own-text.txt"), search(others, "q=quince", "title"));
        assertTrue(search(others, "kind=photos", "title").contains(ChatArchives.PICTURE));
        assertFalse(others.get("/api/search?q=lettre%20").encode().contains("letter"));
        assertTrue(callTool(others, "search", "{'query':'quince'}").contains("\"total\":2,"));
        for (String id : search(chats, "q=quince", "id")) {
            assertTrue(callTool(chats, "get_record", "{'id':'" + id + "'}").contains("Quince"));
            assertTrue(callTool(others, "get_record", "{'id':'" + id + "'}").contains("not found"));
            assertEquals(
                    404, others.send("GET", "/api/search/record?id=" + id, "").statusCode());
            assertTrue(chats.get("/api/search/record?id=" + id).encode().contains("Quince"));
            assertEquals(404, others.send("GET", "/api/search?like=" + id, "").statusCode());
        }
        assertTrue(callTool(chats, "get_day", "{'date':'2021-05-03'}").contains("Quince party"));
        assertFalse(callTool(others, "get_day", "{'date':'2021-05-03'}").contains("Quince"));
        assertTrue(callTool(others, "get_statistics", "{}").contains("{\"document\":2,\"media\":6}"));
    }

    private static String uploadChat(String path, String text, String... pictures) throws IOException {
        Map<String, byte[]> files = new TreeMap<>(Map.of(path, text.getBytes(StandardCharsets.UTF_8)));
        var jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(4, 3, BufferedImage.TYPE_INT_RGB), "jpeg", jpeg);
        Stream.of(pictures).forEach(name -> files.put(name, jpeg.toByteArray()));
        return upload(Files.write(archives.folder().resolve("chat.zip"), MediaLake.zip(ZipEntry.DEFLATED, files)));
    }

    private static void assertPhotoTimes(String... expected) {
        for (String list : List.of("entries", "photos")) {
            assertEquals(
                    List.of(expected),
                    EditClient.objects(http.json("/api/" + list + "?from=2024-06-20&to=2024-06-25&zone=Europe/Berlin")
                                    .getJsonArray(list))
                            .filter(one -> one.getString("title", "").endsWith(".jpg"))
                            .map(one ->
                                    Instant.ofEpochMilli(one.getLong("start")).toString())
                            .sorted()
                            .toList(),
                    list);
        }
    }

    @Test
    void aPictureWithoutATimeOfDayHasThatOfItsFirstMessage() throws Exception {
        uploadChat("WhatsApp Chat with Nora.txt", """
        23/06/2024, 18:03 - Nora: IMG-20240623-WA0000.jpg (file attached)
        23/06/2024, 18:07 - Nora: IMG-20240622-WA0001.jpg (file attached)
        23/06/2024, 18:09 - Nora: IMG-20240623-WA0000.jpg (file attached)
        """, "IMG-20240623-WA0000.jpg", "IMG-20240622-WA0001.jpg");
        String picture = "messages/inbox/dan_1/photos/11_22_33_n.jpg";
        uploadChat("part.txt", "Another part has the messages.", picture);
        assertPhotoTimes("2024-06-21T22:00:00Z", "2024-06-23T16:03:00Z");
        uploadChat("messages/inbox/dan_1/message_1.json", """
        {"participants":[{"name":"Dan"}],"messages":[{"sender_name":"Dan","timestamp_ms":1719216000000,
         "photos":[{"uri":"%s"}]}],"title":"Dan","thread_path":"inbox/dan_1"}""".formatted(picture), picture);
        assertPhotoTimes("2024-06-21T22:00:00Z", "2024-06-23T16:03:00Z", "2024-06-24T08:00:00Z");
        moveToNewAccount();
        assertPhotoTimes("2024-06-21T22:00:00Z", "2024-06-23T16:03:00Z", "2024-06-24T08:00:00Z");
        lake.client.remove("chats", Optional.empty());
        assertPhotoTimes("2024-06-21T22:00:00Z", "2024-06-22T22:00:00Z");
    }
}
