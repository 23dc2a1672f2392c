package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * An indexed lake with two accounts. The owner lives in Leipzig and spends the nights of 21 to 23 April 2019 in Tokyo,
 * with emails, a page, a photo, an appointment, a note and measurements about ramen. The other account has one email.
 */
public final class TwoAccounts implements AutoCloseable {
    /** The access token of the other account. */
    public static final String OTHER = "the-token-of-the-other-account";

    /** A text that is longer than one page of the tool {@code get_record}. */
    public static final String LONG_TEXT =
            "Broth 🍜 takes hours. ".repeat(1_200).strip();

    public final LakeUnderTest lake;

    public TwoAccounts(Path folder, boolean meaning) throws SQLException {
        Path data = folder.resolve("data");
        lake = meaning ? LakeUnderTest.withMeaning(data) : LakeUnderTest.fresh(data);
        lake.load(Takeout.file(folder.resolve("points.csv"), points()), takeout(folder));
        assertEquals(
                200, sendAsOwner("POST", "/api/observations", measurements()).statusCode());
        String note =
                "{\"kind\":\"set-note\",\"subject\":\"day\",\"date\":\"2019-04-22\",\"text\":\"Best ramen so far\"}";
        assertEquals(
                201,
                sendAsOwner("POST", "/api/corrections", "{\"corrections\":[" + note + "]}")
                        .statusCode());
        addOtherAccount();
        Await.until(
                "the timeline has the trip",
                () -> new LakeHttp(lake).text("/api/trips").contains("Japan"));
        Await.until(
                "the owner is indexed",
                () -> new SearchClient(lake.client).status().getLong("pending") == 0);
        Await.until(
                "the other account is indexed",
                () -> json(OTHER, "/api/search/status").getLong("pending") == 0);
    }

    private static String points() {
        var csv = new StringBuilder("time,latitude,longitude,accuracy\n");
        Instant leave = Instant.parse("2019-04-20T12:00:00Z");
        Instant back = Instant.parse("2019-04-24T18:00:00Z");
        for (int i = 0; i < 30 * 72; i++) {
            Instant time = Instant.parse("2019-04-01T00:00:00Z").plus(Duration.ofMinutes(20L * i));
            boolean home = !time.isAfter(leave) || !time.isBefore(back);
            boolean tokyo = time.isAfter(leave.plusSeconds(12 * 3600)) && time.isBefore(back.minusSeconds(14 * 3600));
            if (home || tokyo) {
                double jitter = 0.00005 * Math.sin(i);
                csv.append(String.format(
                        Locale.ROOT,
                        "%s,%.6f,%.6f,10%n",
                        time,
                        (home ? 51.34 : 35.69) + jitter,
                        home ? 12.37 : 139.69));
            }
        }
        return csv.toString();
    }

    private static String mail(String from, String date, String subject, String text) {
        UUID id = UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8));
        return """
                From a@example.org Mon Apr 22 03:00:00 2019
                From: %s
                Message-ID: <%s@example.org>
                Date: %s +0000
                Subject: %s
                Content-Type: text/plain; charset=utf-8

                %s

                """.formatted(from, id, date, subject, text);
    }

    private static Path takeout(Path folder) {
        String maren = "Maren Holm <maren@example.org>";
        return Takeout.zip(
                folder.resolve("takeout.zip"),
                "Takeout/Mail/All mail.mbox",
                mail(maren, "22 Apr 2019 03:00:00", "Ramen tonight?", "I know a \033[31msmall\007 ramen shop.")
                        + mail("Inn <inn@example.org>", "5 Apr 2019 09:00:00", "Your hotel booking", "Three nights.")
                        + mail(maren, "10 Jan 2020 09:00:00", "Ramen recipe", LONG_TEXT),
                "Takeout/Chrome/History.json",
                """
                {"Browser History":[{"page_transition":"LINK","title":"Tonkotsu ramen guide",
                 "url":"https://noodles.example/","client_id":"a","time_usec":1555970400000000}]}""",
                "Takeout/Google Photos/Photos from 2019/bowl.jpg.supplemental-metadata.json",
                """
                {"title":"bowl.jpg","description":"A bowl of ramen","creationTime":{"timestamp":"1555930800"},
                 "photoTakenTime":{"timestamp":"1555930800"},
                 "geoData":{"latitude":35.69,"longitude":139.69,"altitude":30}}""",
                "Takeout/Calendar/me.ics",
                """
                BEGIN:VCALENDAR
                VERSION:2.0
                BEGIN:VEVENT
                UID:festival
                DTSTART;VALUE=DATE:20190422
                DTEND;VALUE=DATE:20190424
                SUMMARY:Ramen festival
                END:VEVENT
                END:VCALENDAR
                """);
    }

    private static String measurements() {
        return """
                {"time":"2019-04-21T20:00:00Z","end":"2019-04-21T20:10:00Z","kind":"steps","value":700}
                {"time":"2019-04-22T05:00:00Z","end":"2019-04-22T05:10:00Z","kind":"steps","value":1000}
                {"time":"2019-04-22T05:00:00Z","kind":"heart_rate","value":60}
                {"time":"2019-04-23T05:00:00Z","kind":"heart_rate","value":91}
                {"time":"2019-04-22T05:00:00Z","kind":"battery","value":55}
                """;
    }

    private void addOtherAccount() throws SQLException {
        try (var connection = lake.database().connect();
                var account = connection.prepareStatement(
                        "insert into account (shard_key, name, token_hash) values (2, 'other', ?)")) {
            account.setString(1, new Sha256().add(OTHER).hex());
            account.executeUpdate();
        }
        String mail = mail("Xanthippe <x@example.org>", "22 Apr 2019 04:00:00", "Ramen with Xanthippe", "Zeppelin");
        String upload = new JsonObject(send(
                                OTHER,
                                "POST",
                                "/api/uploads",
                                JsonObject.of("name", "other.mbox", "size", mail.length())
                                        .encode())
                        .body())
                .getString("id");
        assertEquals(
                204,
                send(OTHER, "PATCH", "/api/uploads/" + upload + "?offset=0", mail)
                        .statusCode());
        String uploads = JsonObject.of("uploads", JsonArray.of(JsonObject.of("id", upload)))
                .encode();
        String id = new JsonObject(send(OTHER, "POST", "/api/imports", uploads).body()).getString("id");
        try (var client = new LakeClient(lake.request("/").build().uri(), OTHER)) {
            LakeUnderTest.awaitEnd(client, id);
        }
    }

    /** A new API key of the owner. */
    public String key(String... kinds) {
        return new SearchClient(lake.client)
                .createKey(UUID.randomUUID().toString(), List.of(kinds), Optional.empty())
                .getString("key");
    }

    /** A new API key of the owner for all kinds of data. */
    public String fullKey() {
        return key("places", "health", "photos", "mail", "appointments", "contacts", "web", "documents", "devices");
    }

    public HttpResponse<String> send(String token, String method, String path, String body) {
        return new LakeHttp(lake)
                .send(lake.request(path)
                        .setHeader("Authorization", "Bearer " + token)
                        .method(method, BodyPublishers.ofString(body)));
    }

    private HttpResponse<String> sendAsOwner(String method, String path, String body) {
        return new LakeHttp(lake).send(lake.request(path).method(method, BodyPublishers.ofString(body)));
    }

    /** The body of a successful GET. */
    public JsonObject json(String token, String path) {
        HttpResponse<String> response = send(token, "GET", path, "");
        assertEquals(200, response.statusCode(), response::body);
        return new JsonObject(response.body());
    }

    /** One field of each object in an array. */
    public static List<String> column(JsonObject json, String array, String field) {
        return json.getJsonArray(array).stream()
                .map(element -> String.valueOf(((JsonObject) element).getValue(field)))
                .toList();
    }

    @Override
    public void close() {
        lake.close();
    }
}
