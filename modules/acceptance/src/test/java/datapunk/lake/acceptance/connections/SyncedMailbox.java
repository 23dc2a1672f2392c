package datapunk.lake.acceptance.connections;

import datapunk.lake.acceptance.support.ConnectionClient;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.Dovecot;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** A new user of a mail server. The subjects of its emails start with its name, so that tests can share a lake. */
record SyncedMailbox(Dovecot server, String user, TestDatabase database) {
    static final Instant RECEIVED = Instant.parse("2024-05-06T07:08:09Z");

    JsonObject describe() throws IOException {
        return ConnectionClient.describeMailbox(server, user);
    }

    /** The email has neither a date nor an ID, so the lake has the least to recognise it by. */
    String compose(String subject, String body) {
        return "From: ann@example.org\r\nSubject: " + user + " " + subject + "\r\n\r\n" + body + "\r\n";
    }

    Path deliver(String folder, String subject) throws IOException {
        return server.deliver(user, folder, compose(subject, "Hello").getBytes(StandardCharsets.UTF_8), RECEIVED);
    }

    /** The subject of each email in the lake, without the user's name. */
    String listSubjects() {
        return database.queryText(
                "select coalesce(string_agg(substr(title, length('%1$s') + 2), ' ' order by title), '') from (select distinct t, id, title from current_item) i where title like '%1$s %%'"
                        .formatted(user));
    }

    String findId(ConnectionClient client, String subject) {
        String query = "search?q=" + URLEncoder.encode("\"" + user + " " + subject + "\"", StandardCharsets.UTF_8);
        return Await.valueWithBackoff(
                "the email is indexed",
                () -> client.get(query).getJsonArray("results").stream()
                        .map(hit -> ((JsonObject) hit).getString("id"))
                        .findFirst());
    }

    List<String> listImports(String connection) {
        return database.queryText(
                        "select coalesce(string_agg(id::text, E'\\n' order by started), '') from import where connection = '"
                                + connection + "'")
                .lines()
                .toList();
    }
}
