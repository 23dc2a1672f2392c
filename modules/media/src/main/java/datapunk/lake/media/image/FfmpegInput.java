package datapunk.lake.media.image;

import datapunk.lake.media.catalogue.MediaFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The start of every ffmpeg command, which opens an untrusted file. */
final class FfmpegInput {
    /** libvips does not trust its own reader of JPEG XL, so ffmpeg reads that too. */
    private static final Map<String, String> FORMATS = Map.of(
            "image/jxl", "jpegxl_pipe",
            "video/mp2t", "mpegts",
            "video/mp4", "mov",
            "video/quicktime", "mov",
            "video/3gpp", "mov",
            "video/x-matroska", "matroska",
            "video/x-msvideo", "avi",
            "video/mpeg", "mpeg",
            "video/x-flv", "flv",
            "video/x-ms-wmv", "asf");

    private FfmpegInput() {}

    static boolean reads(String type) {
        return FORMATS.containsKey(type);
    }

    /** The fixed format keeps a file that is really a playlist from opening other files or URLs. */
    static List<String> command(Tools tools, String type, String input, int threads) {
        String format = format(type);
        String program = tools.ffmpeg()
                .orElseThrow(MediaFaults.FFMPEG_MISSING::exception)
                .toString();
        List<String> command = new ArrayList<>(List.of(program, "-nostdin", "-y", "-v", "error"));
        command.addAll(
                List.of("-threads", Integer.toString(threads), "-max_pixels", Long.toString(Renderer.MAX_PIXELS)));
        command.addAll(List.of("-protocol_whitelist", "file,subfile", "-f", format, "-i", input));
        return command;
    }

    /** The name that ffmpeg has for a media type; fault {@code media-unsupported}. */
    static String format(String type) {
        return Optional.ofNullable(FORMATS.get(type)).orElseThrow(MediaFaults.UNSUPPORTED::exception);
    }
}
