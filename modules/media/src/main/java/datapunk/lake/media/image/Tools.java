package datapunk.lake.media.image;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The programs that decode photos and videos.
 *
 * @param timeLimit for one file
 */
public record Tools(Optional<Path> vips, Optional<Path> ffmpeg, Duration timeLimit) {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    /** Those in the folders of a search path, such as {@code PATH}. */
    public static Tools in(String searchPath) {
        return new Tools(find("vipsthumbnail", searchPath), find("ffmpeg", searchPath), TIME_LIMIT);
    }

    /** Those on this process's {@code PATH}. */
    public static Tools installed() {
        return in(Objects.requireNonNullElse(System.getenv("PATH"), ""));
    }

    /** Finds a program in the folders of a search path. */
    public static Optional<Path> find(String program, String searchPath) {
        return Pattern.compile(File.pathSeparator)
                .splitAsStream(searchPath)
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** The media types that these tools can show, as patterns for SQL's {@code like}. */
    public String[] types() {
        return Stream.concat(
                        vips.isPresent() ? Stream.of("image/%") : Stream.of("image/jpeg", "image/png", "image/bmp"),
                        ffmpeg.stream().map(_ -> "video/%"))
                .toArray(String[]::new);
    }
}
