package datapunk.lake.acceptance.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import datapunk.lake.acceptance.support.Takeout;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports and Library agree with what the days show. */
@Tag("integrity")
class ShownAndExportedIT {
    @TempDir
    Path folder;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final LakeHttp http = new LakeHttp(lake);

    private void load(String name, String text) {
        lake.load(Takeout.file(folder.resolve(name), text));
    }

    private String exportTitles(String period) {
        return http.text("/api/export?kind=appointments&format=ics&" + period)
                .lines()
                .filter(line -> line.startsWith("SUMMARY:"))
                .map(line -> line.substring(8))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    @Test
    void anExportedPeriodHasTheAppointmentsOfItsDays() {
        String events = """
                UID:1 SUMMARY:May31 DTSTART;VALUE=DATE:20240531
                UID:2 SUMMARY:June1 DTSTART;VALUE=DATE:20240601
                UID:3 SUMMARY:June30 DTSTART;VALUE=DATE:20240630
                UID:4 SUMMARY:July1 DTSTART;VALUE=DATE:20240701
                UID:5 SUMMARY:Weekly DTSTART:20240108T150000Z RRULE:FREQ=WEEKLY
                UID:5 SUMMARY:Moved DTSTART:20240703T150000Z RECURRENCE-ID:20240624T150000Z
                UID:6 SUMMARY:Ended DTSTART:20240108T160000Z RRULE:FREQ=WEEKLY;COUNT=3
                UID:7 SUMMARY:Holiday DTSTART;VALUE=DATE:20240525 DTEND;VALUE=DATE:20240603
                UID:8 SUMMARY:Floating DTSTART:20240601T003000
                UID:9 SUMMARY:Birthday DTSTART;VALUE=DATE:19900701 RRULE:FREQ=YEARLY
                """;
        load(
                "a.ics",
                events.lines()
                        .map(line -> "BEGIN:VEVENT\n" + line.replace(' ', '\n') + "\nEND:VEVENT\n")
                        .collect(Collectors.joining("", "BEGIN:VCALENDAR\n", "END:VCALENDAR\n")));
        for (String zone : List.of("America/New_York", "UTC", "Asia/Kathmandu", "Pacific/Apia", "Pacific/Honolulu")) {
            var start = LocalDate.of(2024, 6, 1).atStartOfDay(ZoneId.of(zone));
            assertEquals(
                    "Floating Holiday June1 June30 Moved Weekly",
                    exportTitles("from=" + start.toInstant() + "&to="
                            + start.plusMonths(1).toInstant()),
                    zone);
        }
        assertEquals("Birthday July1 Moved Weekly", exportTitles("from=2024-07-01T04:00:00Z"));
        assertEquals("Birthday", exportTitles("to=2024-01-01"));
        assertEquals("June30", exportTitles("from=2024-06-30T18:07:00Z&to=2024-06-30T20:00:00Z"));

        String visit = "time,latitude,longitude\n%1$s:00:00Z,%2$s\n%1$s:10:00Z,%2$s\n";
        load("pago-pago.csv", visit.formatted("2024-06-01T11", "-14.278,-170.702"));
        load("kiritimati.csv", visit.formatted("2024-06-30T10", "1.984,-157.475"));
        assertEquals(
                "Floating Holiday June1 June30 Moved Weekly",
                exportTitles("from=2024-06-01T11:00:00Z&to=2024-06-30T10:00:00Z"));
    }

    private void sendSteps(String key, int steps) {
        var message = new JsonObject("""
                {"data": {"metrics": [{"name": "step_count", "units": "count",
                  "data": [{"date": "2024-03-04 00:00:00 +0000", "qty": %d, "source": "Watch"}]}]}}
                """.formatted(steps));
        assertEquals(200, http.post("/in/" + key, message).statusCode());
    }

    private double countSteps() {
        lake.settle();
        return http.json("/api/series?by=day&kind=steps&from=2024-03-04&to=2024-03-05&zone=UTC")
                .getJsonArray("all")
                .getJsonArray(0)
                .getDouble(2);
    }

    private Path export(String name, String query) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            return client.send(
                            lake.request("/api/export" + query).build(),
                            HttpResponse.BodyHandlers.ofFile(folder.resolve(name)))
                    .body();
        }
    }

    @Test
    void aCorrectedTotalSurvivesEveryExport() throws Exception {
        var device = JsonObject.of("name", "Phone", "app", "health-auto-export");
        String key = new JsonObject(http.post("/api/live/devices", device).body()).getString("key");
        sendSteps(key, 9000);
        sendSteps(key, 4000);
        List<Path> exports = List.of(
                export("all.zip", ""),
                export("period.zip", "?from=2024-03-01&to=2024-04-01"),
                export("steps.ndjson", "?kind=steps"));
        sendSteps(key, 9500);
        lake.load(exports.getFirst());
        assertEquals(9500, countSteps());
        for (Path export : exports) {
            lake.switchToNewAccount();
            http.upload(new LakeHttp.Upload(export));
            assertEquals(4000, countSteps(), export::toString);
        }
    }

    @Test
    void aCopyWithAGuessedZoneIsNotCountedAndGoesWithItsEntry() {
        var page = new StringBuilder("<html><body>");
        var json = new JsonArray();
        for (int i = 0; i < 3; i++) {
            String link = "https://www.google.com/search?q=rye" + i;
            page.append("""
                    <div class="outer-cell mdl-cell"><div class="header-cell"><p class="mdl-typography--title">Search</p></div>
                    <div class="content-cell mdl-cell mdl-cell--6-col mdl-typography--body-1">Searched for \
                    <a href="%s">rye%d</a><br>Jul 12, 2021, 10:3%d:05 AM IST</div></div>
                    """.formatted(link, i, i));
            json.add(JsonObject.of(
                    "header",
                    "Search",
                    "title",
                    "Searched for rye" + i,
                    "titleUrl",
                    link,
                    "time",
                    "2021-07-12T09:3" + i + ":05.123Z",
                    "products",
                    List.of("Search")));
        }
        load("MyActivity.html", page + "</body></html>");
        load("MyActivity.json", json.encode());
        assertEquals(6, http.json("/api/summary").getJsonObject("features").getInteger("search"));
        String day = "/api/entries?from=2021-07-12&to=2021-07-13&zone=UTC";
        JsonArray entries = http.json(day).getJsonArray("entries");
        assertEquals(3, entries.size());
        assertEquals(3, http.json("/api/topics/web").getInteger("total"));

        http.post(
                "/api/items/delete",
                JsonObject.of("ids", List.of(entries.getJsonObject(0).getString("id"))));
        lake.settle();
        assertEquals(2, http.json(day).getJsonArray("entries").size());
        assertEquals(2, http.json("/api/topics/web").getInteger("total"));
    }
}
