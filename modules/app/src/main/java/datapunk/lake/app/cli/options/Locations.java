package datapunk.lake.app.cli.options;

import datapunk.lake.objects.bucket.BucketUrl;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** Arguments that are either a path or a bucket URL. */
public final class Locations {
    private Locations() {}

    /**
     * The URL, or empty for a path.
     *
     * @throws UsageException when the URL is invalid
     */
    public static Optional<BucketUrl> url(String argument) {
        try {
            return Optional.of(argument).filter(BucketUrl::isUrl).map(BucketUrl::parse);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** The first argument of a command as it was typed. As a path, a URL would lose a slash. */
    public static String typed(CommandSpec command) {
        return command.positionalParameters().getFirst().originalStringValues().getFirst();
    }

    /** The URL or the absolute path. */
    public static String absolute(String argument) {
        return url(argument)
                .map(BucketUrl::toString)
                .orElseGet(() -> Path.of(argument).toAbsolutePath().normalize().toString());
    }
}
