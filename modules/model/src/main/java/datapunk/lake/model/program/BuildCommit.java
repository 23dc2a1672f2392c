package datapunk.lake.model.program;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The Git commit from which this program was built. The build writes it with {@code modules/app/commit.sh}. */
public final class BuildCommit {
    private static final String RESOURCE = "/META-INF/lake-commit.txt";

    private BuildCommit() {}

    /**
     * Reads the commit, such as {@code 16f13d96}, or {@code 16f13d96-dirty} if the sources had uncommitted changes.
     * It is empty if they were not a Git checkout.
     */
    public static Optional<String> read() {
        try (InputStream in = BuildCommit.class.getResourceAsStream(RESOURCE)) {
            String commit = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
            return commit.isEmpty() ? Optional.empty() : Optional.of(commit);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
