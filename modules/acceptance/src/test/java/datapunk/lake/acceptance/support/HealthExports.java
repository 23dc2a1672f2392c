package datapunk.lake.acceptance.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Exports of three products that overlap in March 2024, at UTC+1. Only 4 to 8 and 11 March have measurements. */
public final class HealthExports {
    /** The number of runs, one on each day from 1 January. */
    public static final int RUNS = 25;

    private static final String APPLE = """
            StepCount|iPhone|count|03-04 00:20|03-04 00:30|100
            StepCount|iPhone|count|03-04 08:00|03-04 08:10|950
            StepCount|Watch|count|03-04 08:00|03-04 08:11|1000
            StepCount|Watch|count|03-04 18:00|03-04 18:10|2000
            HeartRate|Watch|count/min|03-04 08:05|03-04 08:05|100
            HeartRate|Watch|count/min|03-04 12:00|03-04 12:00|60
            BodyMass|Scale|kg|03-04 07:00|03-04 07:00|70.5
            FlightsClimbed|iPhone|count|03-04 08:00|03-04 08:01|3
            StepCount|iPhone|count|03-05 07:40|03-05 07:50|1300
            StepCount|Tracker|count|03-06 00:00|03-07 00:00|9000
            StepCount|iPhone|count|03-06 12:00|03-06 12:10|800
            StepCount|iPhone|count|03-07 12:00|03-07 12:10|500
            StepCount|iPhone|count|03-08 12:00|03-08 12:10|4000
            StepCount|iPhone|count|03-11 12:00|03-11 12:10|7953
            InBed|iPhone||03-03 22:30|03-04 07:00|
            AsleepCore|Watch||03-03 23:00|03-04 02:00|
            Awake|Watch||03-04 02:00|03-04 02:30|
            AsleepDeep|Watch||03-04 02:30|03-04 06:30|
            AsleepUnspecified|Ring||03-03 23:10|03-04 06:20|
            InBed|iPhone||03-04 23:00|03-05 07:00|
            """;

    private HealthExports() {}

    /** Writes the files into a folder. */
    public static List<Path> write(Path folder) throws IOException {
        return List.of(
                Files.writeString(folder.resolve("export.xml"), apple()),
                Files.writeString(folder.resolve("com.samsung.health.step_count.202403.csv"), """
                        start_time,end_time,count,source_name
                        2024-03-05T07:00:00+01:00,2024-03-05T08:00:00+01:00,1250,Galaxy Watch
                        2024-03-05T17:00:00+01:00,2024-03-05T18:00:00+01:00,40,Galaxy Watch
                        """),
                Files.writeString(folder.resolve("com.samsung.health.exercise.202401.csv"), """
                        start_time,end_time,exercise_type,duration,distance,distance_unit,calorie,source_name
                        2024-01-06T18:01:00+01:00,2024-01-06T18:31:00+01:00,running,1800000,5200,m,410,Galaxy Watch
                        """),
                Files.writeString(folder.resolve("Daily activity metrics.csv"), """
                        Date,Move Minutes count,Calories (kcal),Distance (m),Step count
                        2024-03-07,60,2100,4000,6000
                        2024-03-08,30,2000,2000,3000
                        """));
    }

    private static String apple() {
        var xml = new StringBuilder("<HealthData locale=\"en_GB\">\n");
        APPLE.lines().map(line -> line.split("\\|", -1)).forEach(cells -> {
            boolean isSleep = cells[2].isEmpty();
            xml.append("<Record type=\"%s\" sourceName=\"%s\" unit=\"%s\" %s value=\"%s\"/>\n"
                    .formatted(
                            isSleep ? "HKCategoryTypeIdentifierSleepAnalysis" : "HKQuantityTypeIdentifier" + cells[0],
                            cells[1],
                            cells[2],
                            dates(cells[3], cells[4]),
                            isSleep ? "HKCategoryValueSleepAnalysis" + cells[0] : cells[5]));
        });
        for (int run = 1; run <= RUNS; run++) {
            String day = (run < 10 ? "01-0" : "01-") + run;
            xml.append("<Workout workoutActivityType=\"HKWorkoutActivityTypeRunning\" sourceName=\"Watch\" ")
                    .append("totalDistance=\"5\" totalDistanceUnit=\"km\" ")
                    .append(dates(day + " 18:00", day + " 18:30"))
                    .append("/>\n");
        }
        return xml + "</HealthData>\n";
    }

    private static String dates(String start, String end) {
        return "startDate=\"2024-" + start + ":00 +0100\" endDate=\"2024-" + end + ":00 +0100\"";
    }
}
