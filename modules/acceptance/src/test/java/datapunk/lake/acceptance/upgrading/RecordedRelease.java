package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.app.client.LakeClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/** The folder that {@code tools/release/record.sh} has written, and checks of a lake that has its data. */
record RecordedRelease(Path folder) {
    private static final Path CHAT = Path.of("../../tools/release/input/WhatsApp Chat with Mira.txt");
    private static final String FIRST = "Shall we walk to the beach?";
    private static final String HIDDEN = "The surprise is a kite.";
    private static final String LAST = "See you at the café.";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    Path export() {
        return folder.resolve("export.zip").toAbsolutePath();
    }

    /** A recording with an export also has a chat, removed items and a share link. */
    boolean hasExport() {
        return Files.exists(export());
    }

    String readCredential(String name) throws IOException {
        var credentials = new Properties();
        try (var in = Files.newInputStream(folder.resolve("credentials.properties"))) {
            credentials.load(in);
        }
        return credentials.getProperty(name);
    }

    HttpResponse<String> openShareLink(URI lake) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(lake.resolve("/api/shared")), readCredential("share"));
    }

    /** The hidden and the deleted message stay away when their file is imported again, also with another zone or name.
     * The hidden one can return. */
    static void checkRemovedMessages(URI lake, String key, Path scratch) throws IOException, InterruptedException {
        assertEquals(List.of(FIRST, LAST), readChat(lake, key));
        Path longer = Files.writeString(
                scratch.resolve(CHAT.getFileName()), Files.readString(CHAT) + "13/10/2019, 09:04 - Mira: Yes.\n");
        try (var client = new LakeClient(lake, key)) {
            for (String zone : List.of("Asia/Tokyo", "Europe/Berlin", "auto")) {
                LakeUnderTest.awaitEnd(
                        client, client.startImport(List.of(CHAT.toRealPath()), List.of(), Map.of("zone", zone)));
                assertEquals(Set.of(FIRST, LAST), Set.copyOf(readChat(lake, key)), zone);
            }
            for (Path file : List.of(CHAT.toRealPath(), longer)) {
                JsonObject report = LakeUnderTest.awaitEnd(
                        client, client.startImport(List.of(file), List.of(), Map.of("zone", "Asia/Tokyo")));
                assertEquals("done", report.getString("status"), report::encodePrettily);
            }
            Path renamed = Files.writeString(
                    scratch.resolve("WhatsApp Chat with Mia.txt"),
                    Files.readString(CHAT).replace("Mira", "Mia"));
            JsonObject report =
                    LakeUnderTest.awaitEnd(client, client.startImport(List.of(renamed), List.of(), Map.of()));
            assertEquals(List.of(FIRST, LAST), readChat(lake, key, "Mia"));
            client.undo(report.getString("id"));
        }
        assertEquals(List.of(FIRST, LAST, "Yes."), readChat(lake, key));

        List<JsonObject> removed = readList(lake.resolve("/api/items/removed"), key, "items");
        assertEquals(
                List.of(true, false),
                removed.stream().map(item -> item.getBoolean("deleted")).toList());
        String hidden =
                JsonObject.of("ids", List.of(removed.getLast().getString("id"))).encode();
        MemberLake.json(
                200,
                send(
                        HttpRequest.newBuilder(lake.resolve("/api/items/restore"))
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(hidden)),
                        key));
        assertEquals(List.of(FIRST, HIDDEN, LAST, "Yes."), readChat(lake, key));
    }

    private static List<String> readChat(URI lake, String key) throws IOException, InterruptedException {
        return readChat(lake, key, "");
    }

    private static List<String> readChat(URI lake, String key, String name) throws IOException, InterruptedException {
        List<JsonObject> chats = readList(lake.resolve("/api/chats?q=" + name), key, "conversations");
        assertEquals(1, chats.size());
        return readList(lake.resolve("/api/chats/" + chats.getFirst().getString("id") + "/messages"), key, "messages")
                .stream()
                .map(message -> message.getString("text"))
                .toList();
    }

    private static List<JsonObject> readList(URI url, String key, String field)
            throws IOException, InterruptedException {
        return MemberLake.json(200, send(HttpRequest.newBuilder(url), key)).getJsonArray(field).stream()
                .map(JsonObject.class::cast)
                .toList();
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String key)
            throws IOException, InterruptedException {
        return HTTP.send(request.header("Authorization", "Bearer " + key).build(), BodyHandlers.ofString());
    }
}
