package datapunk.lake.app.cli.options;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the deletion of items does with the uploaded files that contain them. */
public final class OriginalsOptions {
    @Option(
            names = "--keep-originals",
            description = "Keep the uploaded files as they are. By default, they are rewritten without the items.")
    boolean keep;

    @Option(
            names = "--drop-originals",
            description = "Remove every uploaded file that contains the items, after saving its other media.")
    boolean drop;

    /** Returns the value of {@code originals} in the API. Without either option, there is no object. */
    public static String toPolicy(@Nullable OriginalsOptions given) {
        return given == null ? "auto" : given.keep ? "keep" : given.drop ? "drop" : "auto";
    }
}
