package datapunk.lake.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** Spares the first start of a lake the seconds in which it writes its sample life. */
public final class EmptySample {
    private EmptySample() {}

    /** Puts an empty file in the place of the sample, unless there is one. @return the data folder */
    public static Path in(Path data) {
        try {
            var ownerOnly = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));
            Files.createDirectories(data.resolve("sample"), ownerOnly)
                    .resolve("eleven-years.zip")
                    .toFile()
                    .createNewFile();
            return data;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
