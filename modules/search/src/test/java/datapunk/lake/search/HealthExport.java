package datapunk.lake.search;

import java.io.IOException;
import java.nio.file.Path;

/** Writes exports of Apple Health for 2019. An hour is written as {@code 04-01 08}, in Central European Summer Time. */
final class HealthExport {
    private HealthExport() {}

    static Path write(Exports exports, String... records) throws IOException {
        return exports.write(
                "export.xml",
                "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<HealthData locale=\"en_US\">\n" + String.join("", records)
                        + "</HealthData>\n");
    }

    static String writeRecord(String type, String unit, double value, String hour) {
        return "<Record type=\"HKQuantityTypeIdentifier%s\" unit=\"%s\" value=\"%s\"%s/>\n"
                .formatted(type, unit, value, writeTimes(hour, hour));
    }

    static String writeSleep(String phase, String from, String to) {
        return "<Record type=\"HKCategoryTypeIdentifierSleepAnalysis\" value=\"HKCategoryValueSleepAnalysis%s\"%s/>\n"
                .formatted(phase, writeTimes(from, to));
    }

    static String writeRun(String day, int kilometres, int heartRate) {
        return """
                <Workout workoutActivityType="HKWorkoutActivityTypeRunning" totalDistance="%d" totalDistanceUnit="km"
                 totalEnergyBurned="300.5" totalEnergyBurnedUnit="kcal"%s>
                <WorkoutStatistics type="HKQuantityTypeIdentifierHeartRate" average="%d" unit="count/min"/>
                </Workout>
                """.formatted(kilometres, writeTimes(day + " 08", day + " 09"), heartRate);
    }

    private static String writeTimes(String fromHour, String toHour) {
        return " sourceName=\"Watch\" startDate=\"2019-%s:00:00 +0200\" endDate=\"2019-%s:00:00 +0200\""
                .formatted(fromHour, toHour);
    }
}
