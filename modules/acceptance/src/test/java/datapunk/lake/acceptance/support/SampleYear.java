package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.sample.SampleTakeout;
import datapunk.lake.testkit.RunFolder;
import datapunk.lake.testkit.TestDatabase;
import datapunk.lake.testkit.TestServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** The last of the sample's eleven years. It is generated and imported once per run. */
public final class SampleYear {
    private static final String ARCHIVE = "sample/eleven-years.zip";

    private SampleYear() {}

    /** Returns a new database that holds the whole year. */
    public static TestDatabase copyDatabase() {
        return TestServers.copyLake("sample", database -> {
            try (var lake = LakeUnderTest.over(database, generateYear())) {
                assertEquals("done", lake.awaitEnd(lake.client.startSample()).getString("status"));
                lake.settle();
            }
        });
    }

    /** Gives the lake of this data folder a sample that is quick to import: the tracks, and the visits of two months. */
    public static void offer(Path data) {
        try (var year = new ZipFile(generateYear().resolve(ARCHIVE).toFile());
                var part = new ZipOutputStream(Files.newOutputStream(createParent(data.resolve(ARCHIVE))))) {
            for (ZipEntry entry : year.stream().toList()) {
                if (entry.getName().matches(".*(_MAY\\.json|_JUNE\\.json|\\.gpx)")) {
                    part.putNextEntry(new ZipEntry(entry.getName()));
                    year.getInputStream(entry).transferTo(part);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a data folder that has the archive. */
    private static Path generateYear() {
        return RunFolder.prepare(
                "sample",
                data -> SampleTakeout.write(createParent(data.resolve(ARCHIVE)), Year.of(2025), Year.of(2025)));
    }

    private static Path createParent(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        return file;
    }
}
