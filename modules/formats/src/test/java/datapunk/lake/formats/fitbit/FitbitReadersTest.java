package datapunk.lake.formats.fitbit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FitbitReadersTest {
    private static final FormatReaders READERS =
            new FormatReaders(List.of(new FitbitJsonReader(), new FitbitCsvReader()));
    private static final ReadOptions BERLIN = ReadOptions.NONE.withZone(ZoneId.of("Europe/Berlin"));
    private static final String MINUTE = "[{'dateTime': '12/31/17 16:42:00', 'value': '4110'}]";

    private static byte[] bytes(String text) {
        return text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    }

    private static Optional<FormatReader> reader(String name, String text) {
        return READERS.find(new ContentHead(bytes(text)).named(name));
    }

    /** A path with a folder is not imported by itself. */
    private static CollectingSink read(String path, String text, ReadOptions options) throws IOException {
        var sink = new CollectingSink();
        var content =
                new Content(new ByteArrayInputStream(bytes(text)), -1, path, _ -> false, !path.contains("/"), options);
        reader(path, text).orElseThrow().read(content, sink);
        return sink;
    }

    private static String only(String path, String text, ReadOptions options) throws IOException {
        List<MeasurementRecord> all = read(path, text, options).measurements();
        assertEquals(1, all.size());
        MeasurementRecord one = all.getFirst();
        return one.feed().name() + " " + one.kind().code() + " "
                + Instant.ofEpochMilli(one.span().start().orElseThrow()) + " " + one.value();
    }

    @Test
    void theNameIdentifiesASeriesAndTheZoneOfItsTimes() throws IOException {
        assertEquals("fitbit distance 2017-12-31T16:42:00Z 41.1", only("f/distance-2017-12-31.json", MINUTE, BERLIN));
        assertEquals(
                "fitbit.converted steps 2017-12-31T15:42:00Z 4110.0", only("steps-2017-12-31.json", MINUTE, BERLIN));
        assertEquals(
                "fitbit.converted total_energy 2017-12-31T15:42:00Z 4110.0", only("f/calories.json", MINUTE, BERLIN));
        assertEquals(
                "fitbit.local total_energy 2017-12-31T16:42:00Z 4110.0",
                only("calories.json", MINUTE, ReadOptions.NONE));
    }

    @Test
    void similarFilesAreNotClaimed() {
        assertEquals(Optional.empty(), reader("altitude-2017-12-31.json", MINUTE));
        assertEquals(Optional.empty(), reader("walks.csv", "timestamp,steps\n2024-02-29T10:00:00Z,5\n"));
        assertEquals(Optional.empty(), reader("live_pace_2024-02-29.csv", "timestamp,steps,distance millimeters\n"));
        assertTrue(new FitbitJsonReader()
                .whatIsMissing(new ContentHead(bytes(MINUTE)))
                .isPresent());
    }

    @Test
    void badEntriesAreRejectedAndACutFileKeepsTheRest() throws IOException {
        CollectingSink sink = read(
                "steps.json",
                "[{'dateTime': '02/30/24 10:00:00', 'value': '1'},"
                        + " {'dateTime': '02/29/24 10:00:00', 'value': 'x'}, {'value': '1'},"
                        + " {'dateTime': '02/29/24 10:01:00', 'value': 7}, {'dateTi",
                ReadOptions.NONE);

        assertEquals(1, sink.records.size());
        assertEquals(
                List.of("time-invalid", "value-invalid", "time-missing"),
                sink.rejects.stream()
                        .map(CollectingSink.Reject::reason)
                        .limit(3)
                        .toList());
        assertEquals(1, sink.partial.size());
    }

    @Test
    void tablesHaveUnitsAndDays() throws IOException {
        String rate = "timestamp,beats per minute\n2024-02-29T12:00:00Z,66.5\n";
        assertEquals(
                "fitbit.csv heart_rate 2024-02-29T12:00:00Z 66.5", only("heart_rate_2024-02-29.csv", rate, BERLIN));
        assertEquals(
                "fitbit.day resting_heart_rate 2024-02-29T00:00:00Z 66.5",
                only("daily_resting_heart_rate.csv", rate, BERLIN));
        assertEquals(
                "fitbit.csv weight 2024-02-29T12:00:00Z 74.84",
                only("weight.csv", "timestamp,weight grams\n2024-02-29T12:00:00Z,74840\n", BERLIN));
    }

    @Test
    void aNewColumnInAnOriginalFileIsReported() throws IOException {
        CollectingSink sink = read("steps_2024-02-01.csv", "timestamp,steps,mood\n2024-02-29T12:00:00Z,5,x\n", BERLIN);

        assertEquals(1, sink.records.size());
        assertEquals(List.of("The column “mood” was not read."), sink.assumptions);
    }

    @Test
    void olderSleepTablesHaveLocalTimesThatAreLabelledAsUtc() throws IOException {
        CollectingSink sink = read("UserSleeps.csv", """
sleep_id,sleep_type,sleep_start,sleep_end,sleep_created
1,STAGES,2024-02-29 00:00:00+0000,2024-02-29 07:00:00+0000,2024-02-29 06:05:00+0000
""", BERLIN);

        assertEquals(
                Instant.parse("2024-02-28T23:00:00Z").toEpochMilli(),
                sink.only(ObservationKind.SLEEP).span().start().orElseThrow());
        assertTrue(sink.assumptions.getFirst().contains("local times"));
    }

    @Test
    void stagesBelongToTheirNightAndWorkoutsHaveMetres() {
        List<ItemRecord> sleep = CollectingSink.of(
                        new FitbitJsonReader(), SampleFiles.all().get("fitbit-json.sleep.json"))
                .items();
        ItemRecord run = CollectingSink.of(
                        new FitbitJsonReader(), SampleFiles.all().get("fitbit-json.workouts.json"))
                .only(ObservationKind.WORKOUT);

        assertEquals(
                "Sleep,Awake,Light sleep,Deep sleep,REM sleep,Awake,Sleep,Restless,Asleep,Awake",
                sleep.stream().map(item -> item.texts().title()).collect(Collectors.joining(",")));
        assertEquals(Optional.of(sleep.getFirst().key()), sleep.get(1).parent());
        assertTrue(
                run.attributes().startsWith("{\"distanceMeters\":4988.97,\"energyKcal\":300,\"movingSeconds\":1740"),
                run.attributes());
    }

    @Test
    void theAscentIsInFeetIfAnyWorkoutOfTheFileHasMiles() {
        assertAscent("5.486", false, "17.998688", "Mile");
        assertAscent("30", false, "30.0", "Kilometer");
        assertAscent("9.144", true, "30.0", "");
        assertAscent("9.144", true, "9.144", "Yard");
    }

    private static void assertAscent(String metres, boolean isAssumed, String written, String laterUnit) {
        String json = """
                [{"logId": 1, "activityName": "Walk", "startTime": "02/29/24 10:00:00", "elevationGain": %s},
                 {"logId": 2, "activityName": "Swim", "startTime": "02/29/24 12:00:00", "distanceUnit": "%s"}]""".formatted(written, laterUnit);
        CollectingSink sink = CollectingSink.of(new FitbitJsonReader(), json.getBytes(StandardCharsets.UTF_8));
        String attributes = sink.items().getFirst().attributes();

        assertTrue(attributes.startsWith("{\"ascentMeters\":" + metres + ","), attributes);
        assertEquals(isAssumed, sink.assumptions.stream().anyMatch(note -> note.contains("ascent")));
    }
}
