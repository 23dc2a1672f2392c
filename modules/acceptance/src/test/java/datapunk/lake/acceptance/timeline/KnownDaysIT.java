package datapunk.lake.acceptance.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The days that the overview has without a timeline. */
final class KnownDaysIT {
    private static final String STEPS = """
            <Record type="HKQuantityTypeIdentifierStepCount" sourceName="Phone" unit="count" value="90"
             startDate="%1$s 00:10:00 +0100" endDate="%1$s 00:20:00 +0100"/>
            """;

    private final LakeUnderTest lake = PackageLake.newAccount();
    private final LakeHttp http = new LakeHttp(lake);

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        lake.close();
    }

    @Test
    void everyKindCountsButNoPlanOrBirthdayStretchesTheHistory() throws IOException {
        loadCalendar(
                "DTSTART:20200301T233000Z",
                "DTSTART;VALUE=DATE:20200310",
                "DTSTART:20200311T100000Z\nRRULE:FREQ=DAILY",
                "DTSTART:20200312T100000Z\nSTATUS:CANCELLED",
                "DTSTART;VALUE=DATE:19600505\nRRULE:FREQ=YEARLY",
                "DTSTART:29990101T100000Z");
        List<String> days = new ArrayList<>(List.of("2020-03-02", "2020-03-10", "2020-03-11"));
        assertEquals(days, listDays());

        List<String> walked = List.of("2021-01-10", "2021-01-11", "2021-01-12", "2021-01-13");
        String records = String.join("", walked.stream().map(STEPS::formatted).toList());
        lake.load(Files.writeString(
                folder.resolve("export.xml"), "<HealthData locale=\"en\">" + records + "</HealthData>"));
        days.addAll(walked);
        assertEquals(days, listDays());

        writeNote("2099-01-01", "A plan");
        writeNote("2022-02-02", "Moved in.");
        assertEquals("2022-02-02", listDays().getLast());
        writeNote("2022-02-02", "");
        assertEquals(days, listDays());
    }

    private void loadCalendar(String... events) throws IOException {
        var text = new StringBuilder("BEGIN:VCALENDAR\n");
        for (int i = 0; i < events.length; i++) {
            text.append("BEGIN:VEVENT\nUID:%d\nSUMMARY:Event\n%s\nEND:VEVENT\n".formatted(i, events[i]));
        }
        lake.load(Files.writeString(folder.resolve("diary.ics"), text + "END:VCALENDAR\n"));
    }

    private void writeNote(String date, String text) {
        var note = JsonObject.of("kind", "set-note", "subject", "day", "date", date, "text", text);
        MemberLake.json(201, http.post("/api/corrections", JsonObject.of("corrections", JsonArray.of(note))));
    }

    private List<String> listDays() {
        JsonObject life = http.json("/api/life?zone=Europe/Berlin").getJsonObject("life");
        LocalDate first = LocalDate.parse(life.getString("first"));
        return life.getJsonArray("other_days").stream()
                .map(JsonArray.class::cast)
                .flatMap(run -> first.plusDays(run.getInteger(0))
                        .datesUntil(first.plusDays((long) run.getInteger(0) + run.getInteger(1))))
                .map(LocalDate::toString)
                .toList();
    }
}
