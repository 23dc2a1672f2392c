package datapunk.lake.acceptance.editing;

import static datapunk.lake.acceptance.support.TwoAccounts.column;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.EmailAttachments;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeHttp.Upload;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MediaLake;
import datapunk.lake.acceptance.support.Takeout;
import datapunk.lake.sample.PdfWriter;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestServers;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants markers in what is then deleted, and looks for them wherever the lake keeps anything. */
@Tag("integrity")
class DeletedMarkersIT {
    private static final String DAY = "from=2023-05-06&to=2023-05-07&zone=UTC";
    private static final String TOWN = "cape town";
    private static final String LATITUDE = "33.9367";
    private static final List<String> MARKERS = List.of(
            "krellsubject",
            "zorbbody",
            "plimattachment",
            "vintsender",
            "quoxcaption",
            "wumpphoto",
            "locmark",
            "rejectmark",
            "yarktrack",
            TOWN,
            LATITUDE);
    private static final String EMAIL =
            """
            From: vintsender@example.org
            Subject: Diagnosis krellsubject
            Date: Sat, 6 May 2023 15:00:00 +0000
            Message-ID: <1@example.org>
            """ + EmailAttachments.attach("The result is zorbbody.", PdfWriter.write("plimattachment"));
    private static final String CALENDAR = """
            BEGIN:VCALENDAR
            BEGIN:VEVENT
            UID:1
            DTSTART:20230506T101500Z
            DTEND:20230506T104500Z
            SUMMARY:Check-up
            DESCRIPTION:Bring the card.
            LOCATION;LANGUAGE=en:Locmark Clinic\\, Room 2
            GEO:-33.936789;18.461234
            X-APPLE-STRUCTURED-LOCATION;VALUE=URI;X-TITLE=Locmark:geo:-33.936789,18.461234
            END:VEVENT
            END:VCALENDAR
            """;

    @TempDir
    Path folder;

    private LakeUnderTest lake;
    private LakeHttp http;

    @BeforeEach
    void start() {
        lake = LakeUnderTest.with(LakeUnderTest.newDatabase(), TestServers.redisUrl(), folder.resolve("data"));
        http = new LakeHttp(lake);
    }

    @AfterEach
    void stop() {
        lake.close();
    }

    private Upload text(String name, String content) {
        return new Upload(Takeout.file(folder.resolve(name), content));
    }

    private Path photo() throws Exception {
        Path photo = Files.write(
                folder.resolve("wumpphoto.jpg"),
                TestPhoto.at("2023-05-06T16:00:00Z").bytes());
        OtherPrograms.run(folder, "exiftool", "-overwrite_original", "-XMP:Description=quoxcaption", photo.toString());
        return photo;
    }

    private static String track(int first, int end, String position) {
        return IntStream.range(first, end)
                .mapToObj(minute -> "2023-05-06T%02d:%02d:00Z,%s,\n".formatted(minute / 60, minute % 60, position))
                .collect(Collectors.joining("", "time,lat,lon,remark\n", ""));
    }

    private List<String> search(String word) {
        lake.settle();
        return column(http.json("/api/search?mode=words&q=" + word), "results", "id");
    }

    private JsonObject deleteItems(List<String> ids, String originals) {
        var response = http.post("/api/items/delete", JsonObject.of("ids", ids, "originals", originals));
        assertEquals(200, response.statusCode(), response::body);
        return new JsonObject(response.body());
    }

    /** The markers in each place that has any. */
    private Map<String, Set<String>> findMarkers() {
        Map<String, Set<String>> found = new TreeMap<>();
        try {
            String dump = OtherPrograms.run(
                    folder, "pg_dump", "--data-only", lake.database().url());
            for (String table : dump.split("\nCOPY public.", -1)) {
                note(found, "table " + table.substring(0, table.indexOf(' ')), table);
            }
            String script = "local all = {} for _, key in ipairs(redis.call('KEYS', ARGV[1])) do"
                    + " all[#all + 1] = redis.call('GET', key) end return all";
            String keys = "*" + lake.database().queryText("select id from lake") + "*:v:*";
            note(
                    found,
                    "Redis",
                    OtherPrograms.run(
                            folder, "redis-cli", "-u", TestServers.redisUrl(), "--no-raw", "eval", script, "0", keys));
            Path data = folder.resolve("data");
            try (Stream<Path> files = Files.walk(data)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    note(
                            found,
                            "folder " + data.relativize(file).getName(0),
                            file + Files.readString(file, ISO_8859_1));
                }
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            found.put("a changing folder", Set.of(e.toString()));
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return found;
    }

    private static void note(Map<String, Set<String>> found, String place, String content) {
        String text = content.toLowerCase(Locale.ROOT);
        for (String marker : MARKERS) {
            if (text.contains(marker) || text.contains(HexFormat.of().formatHex(marker.getBytes(ISO_8859_1)))) {
                found.computeIfAbsent(place, _ -> new TreeSet<>()).add(marker);
            }
        }
    }

    private void awaitNoMarkers() {
        var last = new TreeMap<String, Set<String>>();
        try {
            Await.until("no marker is left", () -> {
                last.clear();
                last.putAll(findMarkers());
                return last.isEmpty();
            });
        } catch (AssertionError e) {
            throw new AssertionError("Markers are left: " + last, e);
        }
    }

    @Test
    void nothingIsLeftOfAnEmailAPhotoAnAppointmentsPlaceAndAPeriod() throws Exception {
        Upload email = text("Diagnosis krellsubject.eml", EMAIL);
        var photo = new Upload(photo());
        Upload visit = text("yarktrack.csv", track(600, 660, "-33.936789,18.461234"));
        http.upload(email, photo, visit);
        String own = lake.loadInPlace(
                        text("calendar.ics", CALENDAR).file(),
                        text(
                                        "later.csv",
                                        track(1200, 1260, "-26.2,28.04")
                                                + "2023-05-06T10:31:00Z,-33.936789,218.8,rejectmark\n"
                                                + "2023-05-06T20:31:30Z,-26.2,218.8,another hour\n")
                                .file())
                .getString("id");
        lake.settle();
        List<String> ids = Stream.concat(search("zorbbody").stream(), search("quoxcaption").stream())
                .toList();
        for (String path : List.of("entries?" + DAY, "diary?" + DAY, "photos?" + DAY, "entries/" + ids.getFirst())) {
            http.json("/api/" + path);
        }
        Await.until("Redis has the answers", () -> findMarkers().containsKey("Redis"));
        Map<String, Set<String>> before = findMarkers();
        assertEquals(
                Set.copyOf(MARKERS),
                before.values().stream().flatMap(Set::stream).collect(Collectors.toSet()));
        assertTrue(
                before.keySet()
                        .containsAll(List.of("folder search", "folder uploads", "table locality", "table quarantine")),
                before::toString);

        deleteItems(ids, "auto");
        lake.client.delete(JsonObject.of("start", "2023-05-06T10:00:00Z", "end", "2023-05-06T11:00:00Z"));
        awaitNoMarkers();
        String entries = http.text("/api/entries?" + DAY);
        assertTrue(entries.contains("Check-up") && entries.contains("Bring the card."), entries);
        assertTrue(http.text("/api/imports/" + own + "/rejects").contains("another hour"));

        assertEquals(
                "Removed 2 files because they contained only items that you deleted."
                        + " Removed 1 file because it contained only points that you deleted.",
                http.upload(email, photo, visit).getString("message"));
        http.upload(text("krellsubject with CRLF.eml", EMAIL.replace("\n", "\r\n")));
        http.upload(text(
                "newer export.csv",
                track(590, 650, "-33.936789,18.461234").replaceAll("(?m)^(.*T09:5.:00Z),.*", "$1,-26.2,28.04,")));
        Files.writeString(folder.resolve("calendar.ics"), CALENDAR + "\n");
        Files.writeString(folder.resolve("later.csv"), "\n", StandardOpenOption.APPEND);
        lake.loadInPlace(folder.resolve("calendar.ics"), folder.resolve("later.csv"));
        awaitNoMarkers();
    }

    @Test
    void aLaterUploadIsNamedAndRewrittenUntilItsItemsAreRestored() throws Exception {
        var photo = new Upload("Trip/wumpphoto.jpg", photo());
        var other = new Upload(
                "Trip/other.jpg",
                Files.write(
                        folder.resolve("other.jpg"),
                        TestPhoto.at("2020-01-01T12:00:00Z").bytes()));
        http.upload(text("a.eml", EMAIL), photo, other);
        List<String> ids = Stream.concat(search("zorbbody").stream(), search("quoxcaption").stream())
                .toList();
        deleteItems(ids, "auto");

        assertEquals(
                "Removed 1 file because it contained only items that you deleted.",
                http.upload(photo, other).getString("message"));
        byte[] zip = MediaLake.zip(
                ZipEntry.STORED,
                Map.of(
                        "krellsubject.eml",
                        EMAIL.getBytes(ISO_8859_1),
                        "b.eml",
                        MediaLake.mail("kept", "text").getBytes(ISO_8859_1)));
        assertEquals(
                "The lake's copy loses the items that you deleted: mail.zip.",
                http.upload(new Upload(Files.write(folder.resolve("mail.zip"), zip)))
                        .getString("message"));

        awaitNoMarkers();
        assertEquals(1, search("kept").size());

        assertEquals(
                200, http.post("/api/items/restore", JsonObject.of("ids", ids)).statusCode());
        JsonObject again = http.upload(text("a.eml", EMAIL), photo);
        assertEquals(2, again.getLong("stored"), again::encodePrettily);
        assertEquals(null, again.getString("message"));
        assertTrue(again.encode().contains("a.eml"), again::encodePrettily);
        assertEquals(
                "0",
                lake.database()
                        .queryText(
                                "select cardinality(dropped) from import where id = '" + again.getString("id") + "'"));
    }
}
