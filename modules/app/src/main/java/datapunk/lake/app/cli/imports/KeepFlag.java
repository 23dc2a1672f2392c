package datapunk.lake.app.cli.imports;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Whether the lake copies the archives and single files that it imports. */
final class KeepFlag {
    @Option(
            names = "--keep",
            negatable = true,
            description = "Keep a copy of each archive and single file, so that you can delete yours. With --no-keep,"
                    + " they are read where they are. Default: lake.originals.keep, which is true.")
    private @Nullable Boolean keep;

    /** The value of {@code keep} in the API, if the user has chosen one. */
    Optional<Boolean> getChoice() {
        return Optional.ofNullable(keep);
    }
}
