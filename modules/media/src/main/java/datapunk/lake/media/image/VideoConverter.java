package datapunk.lake.media.image;

import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.bus.media.MediaApi.VideoFormat;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.objects.Scratch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * Converts videos to a format that browsers play, without their metadata. Thread-safe.
 *
 * @param timeLimit for one video
 * @param maxBytes of one result
 */
public record VideoConverter(Tools tools, Duration timeLimit, long maxBytes) {
    private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, 4);
    /** Square pixels, at most 1,280 on the longer side, and even numbers of them. */
    private static final String SCALE = "scale=iw*sar:ih,scale='min(1280,iw)':'min(1280,ih)'"
            + ":force_original_aspect_ratio=decrease:force_divisible_by=2,setsar=1";

    private static final String PROGRESS = "progress";
    private static final Pattern POSITION = Pattern.compile("out_time_us=(\\d{1,18})\n");
    /** What ffmpeg still writes after it has reached the size limit. */
    private static final long OVERSHOOT = 64L << 20;

    /** With the usual limits. */
    public VideoConverter(Tools tools) {
        this(tools, Duration.ofMinutes(15), 1L << 30);
    }

    /** Writes the result into an empty folder, and returns it. Blocks, and gives up when it is abandoned. */
    public Path convert(MediaFile video, VideoFormat format, Path folder, BooleanSupplier abandoned)
            throws IOException {
        Files.createSymbolicLink(folder.resolve("video"), video.path().toAbsolutePath());
        String range = "subfile,,start," + video.offset() + ",end," + (video.offset() + video.length()) + ",,:video";
        List<String> command = FfmpegInput.command(tools, video.type(), range, THREADS);
        long limit = Math.min(maxBytes, Scratch.room(folder) - OVERSHOOT);
        if (limit <= 0) {
            throw new IOException("No space left on device");
        }
        VideoFilters.Runner runner = words -> Decoder.run(words, folder, timeLimit, true, abandoned);
        String filters =
                VideoFilters.build(VideoFilters.describe(command, folder, runner, MediaFaults.TOO_LONG), SCALE);
        command.addAll(List.of("-map", "0:v:0", "-map", "0:a:0?", "-map_metadata", "-1", "-map_chapters", "-1"));
        command.addAll(List.of("-vf", filters, "-pix_fmt", "yuv420p", "-fpsmax", "30", "-ac", "2", "-ar", "48000"));
        command.addAll(encoders(format));
        command.addAll(List.of("-threads", Integer.toString(THREADS), "-fs", Long.toString(limit)));
        command.addAll(List.of("-progress", PROGRESS, "-f", format.extension(), "converted"));
        Decoder.Exit exit = runner.run(command);
        if (!exit.succeeded()) {
            throw (exit.timedOut() ? MediaFaults.TOO_LONG : exit.fault()).exception();
        }
        // ffmpeg reports success when it stops at the size limit.
        Path result = folder.resolve("converted");
        if (Files.size(result) < limit) {
            return result;
        }
        if (limit < maxBytes) {
            throw new IOException("No space left on device");
        }
        throw MediaFaults.TOO_LONG.exception();
    }

    private static List<String> encoders(VideoFormat format) {
        return switch (format) {
            case MP4 -> List.of("-c:v", "libx264", "-preset", "veryfast", "-c:a", "aac", "-movflags", "+faststart");
            case WEBM -> List.of("-c:v", "libvpx", "-deadline", "realtime", "-b:v", "3M", "-c:a", "libopus");
        };
    }

    /** How many seconds of the video in a folder have been converted so far. */
    public static double readProgress(Path folder) throws IOException {
        try {
            return POSITION.matcher(Files.readString(folder.resolve(PROGRESS), StandardCharsets.ISO_8859_1))
                    .results()
                    .mapToDouble(match -> Long.parseLong(match.group(1)) / 1e6)
                    .max()
                    .orElse(0);
        } catch (NoSuchFileException _) {
            return 0;
        }
    }
}
