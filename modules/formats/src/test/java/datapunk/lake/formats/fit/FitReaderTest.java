package datapunk.lake.formats.fit;

import static datapunk.lake.formats.fit.FitBytes.BYTE;
import static datapunk.lake.formats.fit.FitBytes.ENUM;
import static datapunk.lake.formats.fit.FitBytes.SINT32;
import static datapunk.lake.formats.fit.FitBytes.SINT8;
import static datapunk.lake.formats.fit.FitBytes.STRING;
import static datapunk.lake.formats.fit.FitBytes.UINT16;
import static datapunk.lake.formats.fit.FitBytes.UINT32;
import static datapunk.lake.formats.fit.FitBytes.UINT32Z;
import static datapunk.lake.formats.fit.FitBytes.UINT8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FitReaderTest {
    private static final long NOON = 1_000_000_000;
    private static final long NOON_MILLIS =
            Instant.parse("2021-09-08T01:46:40Z").toEpochMilli();
    private static final int[] PLACED = {253, 4, UINT32, 0, 4, SINT32, 1, 4, SINT32};

    private static CollectingSink read(byte[]... files) {
        var all = new ByteArrayOutputStream();
        Arrays.stream(files).forEach(all::writeBytes);
        return CollectingSink.of(new FitReader(), all.toByteArray());
    }

    /** Records with positions, one each second. */
    private static FitBytes ride(int first, int records) {
        FitBytes fit = FitBytes.littleEndian().define(5, 20, PLACED);
        for (int i = first; i < first + records; i++) {
            record(fit, i);
        }
        return fit;
    }

    private static void record(FitBytes fit, int i) {
        fit.message(5, 4, NOON + i, 4, 600_000_000 + i, 4, 190_000_000);
    }

    private static List<Integer> seconds(CollectingSink read) {
        return read.positions().stream()
                .map(fix -> (int) (fix.time() - NOON_MILLIS) / 1000)
                .toList();
    }

    private static List<String> measured(CollectingSink read) {
        return read.measurements().stream()
                .map(m ->
                        m.kind() + " " + m.value() + " at " + (m.span().start().orElseThrow() - NOON_MILLIS) / 1000.0)
                .toList();
    }

    @Test
    void aRecordIsAFixOfItsDeviceWithMeasurements() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(0, 0, 0, 1, ENUM, 1, 2, UINT16, 2, 2, UINT16, 3, 4, UINT32Z)
                .message(0, 1, 9, 2, 1, 2, 1124, 4, 3_819_484_191L)
                .define(
                        1, 20, 253, 4, UINT32, 0, 4, SINT32, 1, 4, SINT32, 2, 2, UINT16, 3, 1, UINT8, 5, 4, UINT32, 6,
                        2, UINT16, 13, 1, SINT8, 31, 1, UINT8)
                .message(1, 4, NOON, 4, 641_200_838, 4, -17_290_168, 2, 2679, 1, 150, 4, 1542, 2, 1240, 1, -3, 1, 4)
                .file());
        PositionRecord fix = read.positions().getFirst();
        assertEquals(NOON_MILLIS, fix.time());
        assertEquals(Math.round(641_200_838 * 180e9 / (1L << 31)), fix.latE9());
        assertEquals(Math.round(-17_290_168 * 180e9 / (1L << 31)), fix.lonE9());
        assertEquals(new PositionRecord.Details(4, Double.NaN, 35.8, 1.24, Double.NaN), fix.measurements());
        assertEquals("1-1124-3819484191", fix.device());
        assertEquals("{\"distance\":15.42}", fix.attributes());
        assertEquals(List.of("HEART_RATE 150.0 at 0.0", "TEMPERATURE -3.0 at 0.0"), measured(read));
        assertEquals("1-1124-3819484191", read.measurements().getFirst().device());
        assertEquals(List.of(), read.partial);
    }

    @Test
    void noTwoNeighbouringSemicirclesGiveTheSameDegrees() {
        for (long semicircles : new long[] {0, 1, -1, 1 << 30, Integer.MIN_VALUE, Integer.MAX_VALUE, 477_505_201}) {
            long degrees = FitProfile.degreesE9(semicircles);
            assertEquals(semicircles, Math.round(degrees * (double) (1L << 31) / 180e9));
        }
    }

    @Test
    void withoutAPositionSpeedAltitudeAndWayAreMeasurements() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 20, 253, 4, UINT32, 5, 4, UINT32, 6, 2, UINT16, 2, 2, UINT16)
                .message(1, 4, NOON, 4, 100, 2, 3000, 2, 2500)
                .message(1, 4, NOON + 2, 4, 700, 2, 0xffff, 2, 0xffff)
                .file());
        assertEquals(List.of("SPEED 3.0 at 0.0", "ALTITUDE 0.0 at 0.0", "DISTANCE 6.0 at 0.0"), measured(read));
        assertEquals(
                Span.between(NOON_MILLIS, NOON_MILLIS + 2000),
                read.measurements().getLast().span());
        assertEquals(List.of(), read.positions());
    }

    @Test
    void twoMessagesOfOneSecondAreOneFixUnlessTheyContradictEachOther() {
        CollectingSink read = read(ride(0, 1)
                .define(1, 20, 253, 4, UINT32, 5, 4, UINT32, 6, 2, UINT16)
                .message(1, 4, NOON, 4, 100, 2, 3000)
                .message(5, 4, NOON, 4, 600_000_001, 4, 190_000_000)
                .file());
        assertEquals(2, read.positions().size());
        assertEquals(3.0, read.positions().getFirst().measurements().speed());
        assertEquals("{\"distance\":1}", read.positions().getFirst().attributes());
        assertEquals(List.of(), read.measurements());
        assertEquals(3, read.counted("records"));
        assertEquals(2, read.counted("records_with_position"));
    }

    @Test
    void aSessionIsAWorkoutWithItsTotalsAndLaps() {
        int[] lap = {253, 4, UINT32, 2, 4, UINT32, 9, 4, UINT32};
        int[] session = {
            253, 4, UINT32, 2, 4, UINT32, 5, 1, ENUM, 6, 1, ENUM, 7, 4, UINT32, 8, 4, UINT32, 9, 4, UINT32, 11, 2,
            UINT16, 16, 1, UINT8, 22, 2, UINT16
        };
        CollectingSink read = read(FitBytes.bigEndian()
                .define(1, 19, lap)
                .message(1, 4, NOON + 60, 4, NOON, 4, 20_000)
                .message(1, 4, NOON + 90, 4, NOON + 70, 4, 5000)
                .define(2, 18, session)
                .message(2, 4, NOON + 60, 4, NOON, 1, 12, 1, 42, 4, 60_500, 4, 58_000, 4, 20_050, 2, 15, 1, 140, 2, 7)
                .message(2, 4, NOON + 90, 4, NOON + 70, 1, 1, 1, 255, 4, 20_000, 4, -1, 4, 5000, 2, -1, 1, -1, 2, -1)
                .define(3, 34, 253, 4, UINT32, 5, 4, UINT32)
                .message(3, 4, NOON + 90, 4, NOON + 90 + 7200)
                .file());
        List<ItemRecord> workouts = read.items(ObservationKind.WORKOUT);
        ItemRecord first = workouts.getFirst();
        assertEquals("Cross country skiing", first.texts().title());
        assertEquals(Span.between(NOON_MILLIS, NOON_MILLIS + 60_500), first.span());
        assertEquals(
                "{\"distanceMeters\":200.5,\"energyKcal\":15,\"movingSeconds\":58,\"averageHeartRate\":140,"
                        + "\"ascentMeters\":7,\"start_time\":\"2021-09-08T01:46:40Z\",\"sport\":\"cross_country_skiing\","
                        + "\"sub_sport\":\"skate_skiing\",\"total_elapsed_time\":60.5,\"total_timer_time\":58,"
                        + "\"total_distance\":200.5,\"total_calories\":15,\"avg_heart_rate\":140,\"total_ascent\":7,"
                        + "\"utcOffsetMinutes\":120,"
                        + "\"laps\":[{\"start_time\":\"2021-09-08T01:46:40Z\",\"total_distance\":200}]}",
                first.attributes());
        assertEquals("Running", workouts.getLast().texts().title());
        assertTrue(workouts.getLast().attributes().contains("\"laps\":[{\"start_time\":\"2021-09-08T01:47:50Z\""));
        assertEquals(2, workouts.size());
    }

    @Test
    void anActivityWithoutASessionIsAWorkoutToo() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(0, 0, 0, 1, ENUM)
                .message(0, 1, 4)
                .define(1, 12, 0, 1, ENUM)
                .message(1, 1, 2)
                .raw(ride(0, 9).messages())
                .file());
        ItemRecord workout = read.only(ObservationKind.WORKOUT);
        assertEquals("Cycling", workout.texts().title());
        assertEquals(Span.between(NOON_MILLIS, NOON_MILLIS + 8000), workout.span());
    }

    @Test
    void aTimeInTheHeaderOfAMessageHasOnlyItsLastFiveBits() {
        int rollover = (int) (32 - (NOON & 31));
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 20, 253, 4, UINT32, 3, 1, UINT8)
                .define(2, 20, 3, 1, UINT8)
                .message(1, 4, NOON, 1, 100)
                .message(0x80 | 2 << 5 | (int) (NOON + 3 & 31), 1, 101)
                .message(0x80 | 2 << 5, 1, 102)
                .file());
        assertEquals(
                List.of("HEART_RATE 100.0 at 0.0", "HEART_RATE 101.0 at 3.0", "HEART_RATE 102.0 at " + rollover + ".0"),
                measured(read));
    }

    @Test
    void secondsSinceTheDeviceWasSwitchedOnAreNoDatesUntilTheFileSaysWhenThatWas() {
        int[] record = {253, 4, UINT32, 3, 1, UINT8};
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 20, record)
                .message(1, 4, 10, 1, 100)
                .define(2, 162, 253, 4, UINT32, 1, 4, UINT32)
                .message(2, 4, NOON, 4, 20)
                .message(1, 4, 25, 1, 101)
                .file());
        assertEquals(List.of("HEART_RATE 101.0 at 5.0"), measured(read));
        assertEquals(List.of("time-since-power-on timestamp"), read.reasons());
    }

    @Test
    void fieldsOfAppsKeepTheirNamesOrStandForTheFieldsThatTheyReplace() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 206, 0, 1, UINT8, 1, 1, UINT8, 2, 1, UINT8, 3, 11, STRING, 8, 2, STRING)
                .message(1, 1, 0, 1, 0, 1, UINT16, "Form Power", "W")
                .define(2, 206, 0, 1, UINT8, 1, 1, UINT8, 2, 1, UINT8, 3, 6, STRING, 14, 2, UINT16, 15, 1, UINT8)
                .message(2, 1, 0, 1, 1, 1, UINT16, "Power", 2, 20, 1, 7)
                .define(3, 20, PLACED, new int[] {0, 2, 0, 1, 2, 0})
                .message(3, 4, NOON, 4, 600_000_000, 4, 190_000_000, 2, 60, 2, 250)
                .file());
        assertEquals("{\"Form Power (W)\":60}", read.positions().getFirst().attributes());
        assertEquals(List.of("POWER 250.0 at 0.0"), measured(read));
    }

    @Test
    void aWatchGivesTheStepsSinceTheMessageBeforeAndHeartRatesWithShortTimes() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 55, 253, 4, UINT32, 3, 4, UINT32, 5, 1, ENUM)
                .message(1, 4, NOON, 4, 1000, 1, 6)
                .message(1, 4, NOON, 4, 50, 1, 1)
                .define(2, 55, 26, 2, UINT16, 3, 4, UINT32, 24, 1, BYTE)
                .message(2, 2, NOON + 60 & 0xffff, 4, 1080, 1, 6 | 3 << 5)
                .define(3, 55, 26, 2, UINT16, 27, 1, UINT8)
                .message(3, 2, NOON + 120 & 0xffff, 1, 64)
                .file());
        assertEquals(List.of("STEPS 80.0 at 0.0", "HEART_RATE 64.0 at 120.0"), measured(read));
        assertEquals(4, read.counted("monitoring"));
    }

    @Test
    void heartRatesOfAChestStrapHaveTheTimesOfItsOwnClock() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 132, 253, 4, UINT32, 9, 4, UINT32, 6, 1, UINT8)
                .message(1, 4, NOON, 4, 4096 - 512, 1, 60)
                .define(2, 132, 6, 2, UINT8, 10, 3, BYTE)
                .message(2, 1, 61, 1, 62, 1, 0x00, 1, 0x02 | 0x00 << 4, 1, 0x40)
                .file());
        assertEquals(
                List.of("HEART_RATE 60.0 at 0.0", "HEART_RATE 61.0 at 1.0", "HEART_RATE 62.0 at 1.5"), measured(read));
    }

    @Test
    void scalesGiveWeights() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(1, 30, 253, 4, UINT32, 0, 2, UINT16, 1, 2, UINT16, 5, 2, UINT16)
                .message(1, 4, NOON, 2, 7250, 2, 1810, 2, 5600)
                .message(1, 4, NOON + 9, 2, 0xfffe, 2, 0xffff, 2, 0xffff)
                .file());
        assertEquals(List.of("WEIGHT 72.5 at 0.0", "BODY_FAT 18.1 at 0.0"), measured(read));
        ItemRecord muscles = read.only(ObservationKind.MEASURE);
        assertEquals("muscle_mass", muscles.texts().title());
        assertEquals("{\"value\":56,\"unit\":\"kg\"}", muscles.attributes());
    }

    @Test
    void aCourseIsAPathWithPlacesAndNothingThatHappened() {
        CollectingSink read = read(FitBytes.littleEndian()
                .define(0, 0, 0, 1, ENUM)
                .message(0, 1, 6)
                .define(1, 31, 5, 6, STRING)
                .message(1, "Round")
                .raw(ride(0, 2).messages())
                .define(2, 32, 2, 4, SINT32, 3, 4, SINT32, 6, 4, STRING)
                .message(2, 4, 1 << 29, 4, 1 << 28, "Top")
                .file());
        assertEquals(List.of(), read.positions());
        assertEquals("Round", read.only(ObservationKind.PATH).texts().title());
        assertEquals("Top", read.only(ObservationKind.PLACE).texts().title());
        assertEquals(
                Shape.point(22.5, 45), read.only(ObservationKind.PLACE).shape().orElseThrow());
        assertEquals(2, read.items().size());
    }

    @Test
    void filesInARowAreAllRead() {
        CollectingSink read = read(ride(0, 3).file(), ride(3, 3).file(), new byte[100]);
        assertEquals(List.of(0, 1, 2, 3, 4, 5), seconds(read));
        assertEquals(2, read.counted("fit_files"));
        assertEquals(List.of(), read.partial);
    }

    @Test
    void wrongSizesInTheHeaderDoNotMatter() {
        FitBytes ride = ride(0, 9);
        for (int stated : new int[] {0, -1, 40, 100_000}) {
            CollectingSink read = read(ride.file(stated, 14));
            assertEquals(9, read.positions().size(), "stated " + stated);
            assertEquals(List.of(), read.partial, "stated " + stated);
        }
        byte[] wrongHeader = ride.file();
        wrongHeader[0] = 16;
        assertEquals(9, read(wrongHeader).positions().size());
    }

    @Test
    void aWrongChecksumIsReportedAndEverythingIsRead() {
        byte[] file = ride(0, 9).file();
        file[file.length - 1] ^= 1;
        CollectingSink read = read(file, ride(9, 2).file());
        assertEquals(11, read.positions().size());
        assertEquals(1, read.partial.size());
        assertTrue(read.partial.getFirst().contains("has an invalid checksum"), read.partial::toString);
    }

    @Test
    void aFileThatIsCutKeepsEveryWholeMessage() {
        byte[] file = ride(0, 9).file();
        CollectingSink read = read(Arrays.copyOf(file, file.length - 5));
        assertEquals(8, read.positions().size());
        assertTrue(read.partial.getFirst().startsWith("The file is truncated at byte"), read.partial::toString);
        assertEquals(9, read(Arrays.copyOf(file, file.length - 1)).positions().size());
    }

    @Test
    void afterDamageTheReadingGoesOnWhereMessagesFollowEachOther() {
        FitBytes fit = ride(0, 20);
        fit.raw(0x0f, 0x77, 0x33);
        IntStream.range(20, 40).forEach(i -> record(fit, i));
        CollectingSink read = read(fit.file());
        assertEquals(1, read.partial.size());
        assertTrue(seconds(read).containsAll(IntStream.range(0, 19).boxed().toList()), seconds(read)::toString);
        assertTrue(seconds(read).containsAll(IntStream.range(20, 40).boxed().toList()), seconds(read)::toString);
        assertEquals(20, read.counted("records"));
        assertEquals(20, read.counted("salvaged_records"));
    }

    @Test
    void aFileThatWasCopiedAsTextLosesOnlyTheRecordsWithALineBreak() {
        byte[] file = ride(0, 400).file();
        var copy = new ByteArrayOutputStream();
        for (byte b : file) {
            if (b == '\n') {
                copy.write('\r');
            }
            copy.write(b);
        }
        CollectingSink read = read(copy.toByteArray());
        List<Long> places =
                read.positions().stream().map(PositionRecord::latE9).distinct().toList();
        assertTrue(places.size() > 380, places.size() + " of 400");
        for (PositionRecord fix : read.positions()) {
            long second = (fix.time() - NOON_MILLIS) / 1000;
            assertEquals(FitProfile.degreesE9(600_000_000 + second), fix.latE9(), "no salvaged fix is wrong");
        }
    }

    @Test
    void theRestOfAnOlderFileAfterTheLastMessageIsNotRead() {
        FitBytes fit = ride(5000, 20);
        fit.raw(0x0f, 0x77, 0x33);
        IntStream.range(0, 20).forEach(i -> record(fit, i));
        assertEquals(
                5000, seconds(read(fit.file())).stream().mapToInt(i -> i).min().orElseThrow());
    }

    @Test
    void measurementsAndFixesOfOneRecordHaveItsPlaceInTheFile() {
        CollectingSink read = read(ride(0, 2).file());
        assertEquals(14 + 15, read.positions().getFirst().position());
        assertEquals(14 + 15 + 13, read.positions().getLast().position());
        assertNull(read.positions().getFirst().device());
        assertEquals(
                List.of(),
                read.measurements().stream().map(MeasurementRecord::value).toList());
    }

    @Test
    void isRecognisedByItsHeader() {
        assertEquals(100, new FitReader().certainty(new ContentHead(ride(0, 1).file())));
        assertEquals(0, new FitReader().certainty(new ContentHead(new byte[8])));
    }
}
