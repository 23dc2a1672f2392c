package datapunk.lake.bench;

import datapunk.lake.bench.process.Cpu;
import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.process.LakeProcess.StartedImport;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the import of many small GPX files with that of the same tracks in one file. */
@Command(
        name = "files",
        description = "Import many small GPX files and compare with the same points in one file.",
        mixinStandardHelpOptions = true)
final class FilesBench extends ImportBench {
    private static final Instant FIRST = Instant.parse("2019-01-01T07:00:00Z");
    private static final String HEAD = """
            <?xml version="1.0" encoding="UTF-8"?>
            <gpx version="1.1" creator="bench" xmlns="http://www.topografix.com/GPX/1/1">
            """;

    /** Some days have one track and some have two, which must be merged. */
    private static final int HOURS_APART = 17;

    @Option(names = "--files", defaultValue = "2000", description = "Number of files (${DEFAULT-VALUE}).")
    private int files;

    @Option(names = "--points", defaultValue = "500", description = "Points in each file (${DEFAULT-VALUE}).")
    private int points;

    @Option(names = "--runs", defaultValue = "5", description = "Alternating runs after a warm-up (${DEFAULT-VALUE}).")
    private int runs;

    private @Nullable Connection database;

    @Override
    void measure(Path folder, PrivatePostgres postgres) throws IOException, InterruptedException {
        Path one = folder.resolve("all.gpx");
        Path many = Files.createDirectory(folder.resolve("tracks"));
        writeTracks(one, 0, files);
        for (int i = 0; i < files; i++) {
            writeTracks(many.resolve(String.format(Locale.ROOT, "track-%05d.gpx", i)), i, i + 1);
        }
        List<Cpu.Cost> ofOne = new ArrayList<>();
        List<Cpu.Cost> ofMany = new ArrayList<>();
        try (var lake = startWithoutEmbedding(folder, postgres);
                Connection connection = ReferenceTable.ofPoints(postgres).connect()) {
            database = connection;
            for (int run = 0; run <= Math.max(1, runs); run++) {
                ofOne.add(importAndUndo("one file", lake, postgres, (long) files * points, one));
                ofMany.add(importAndUndo(files + " files", lake, postgres, (long) files * points, many));
            }
        } catch (SQLException e) {
            throw new IOException(e);
        }
        ofOne.removeFirst();
        ofMany.removeFirst();
        put("one_file_cpu_s", median(ofOne, Cpu.Cost::cpu));
        put("small_files_cpu_s", median(ofMany, Cpu.Cost::cpu));
        put("small_files_cpu_ratio", median(ofMany, Cpu.Cost::cpu) / median(ofOne, Cpu.Cost::cpu));
        put("small_files_wall_ratio", median(ofMany, Cpu.Cost::wall) / median(ofOne, Cpu.Cost::wall));
    }

    /** Asks the database, because the report of an import with thousands of files is expensive. */
    @Override
    boolean isRunning(LakeProcess lake, StartedImport started) {
        try (var statement =
                Objects.requireNonNull(database).prepareStatement("select status from import where id = ?::uuid")) {
            statement.setString(1, started.id());
            try (var rows = statement.executeQuery()) {
                return rows.next() && Set.of("queued", "running", "waiting").contains(rows.getString(1));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Walks around Berlin with a point every five seconds; a track's number determines its points. */
    private void writeTracks(Path file, int from, int to) throws IOException {
        try (var out = Files.newBufferedWriter(file)) {
            out.write(HEAD);
            for (int track = from; track < to; track++) {
                var random = new SplittableRandom(track);
                Instant start = FIRST.plus(Duration.ofHours((long) HOURS_APART * track));
                double lat = 52.5 + random.nextDouble(0.05);
                double lon = 13.35 + random.nextDouble(0.08);
                double heading = random.nextDouble(2 * Math.PI);
                out.write("<trk><trkseg>\n");
                for (int i = 0; i < points; i++) {
                    heading += random.nextDouble(-0.2, 0.2);
                    lat += 6e-5 * Math.cos(heading);
                    lon += 1e-4 * Math.sin(heading);
                    out.write(String.format(
                            Locale.ROOT,
                            "<trkpt lat=\"%.6f\" lon=\"%.6f\"><ele>%.1f</ele><time>%s</time></trkpt>\n",
                            lat,
                            lon,
                            random.nextDouble(30, 50),
                            start.plusSeconds(5L * i)));
                }
                out.write("</trkseg></trk>\n");
            }
            out.write("</gpx>\n");
        }
    }
}
