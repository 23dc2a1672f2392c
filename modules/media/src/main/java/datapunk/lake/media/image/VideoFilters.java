package datapunk.lake.media.image;

import datapunk.lake.bus.Fault;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Chooses the ffmpeg filters that turn a video into progressive pictures of standard dynamic range. */
final class VideoFilters {
    /** JPEG has one colour matrix, which is not that of HD video. */
    static final String TO_JPEG = ",scale=out_color_matrix=bt601:out_range=pc,format=yuvj420p";

    private static final int MAX_DESCRIPTION_BYTES = 1 << 20;
    private static final Pattern STREAM = Pattern.compile("(?m)^ +Stream #0:\\S+ Video: .*");
    private static final Pattern HDR = Pattern.compile("(?<!\\w)(\\w++)/(\\w++)/(smpte2084|arib-std-b67)");

    /** White is 203 cd/m² (ITU-R BT.2408). Colours below 70% of that stay as they are, and the rest is compressed. */
    private static final String TONE_MAPPING = ",zscale=t=linear:npl=203,format=gbrpf32le,zscale=p=bt709"
            + ",tonemap=mobius:param=0.7:desat=0,zscale=t=bt709:m=bt709:r=tv,format=yuv444p,sidedata=delete";

    /** Runs a command in the folder of the video. */
    interface Runner {
        Decoder.Exit run(List<String> command) throws IOException;
    }

    private VideoFilters() {}

    /**
     * Lets ffmpeg describe itself and the video. Damage is not reported here, because decoding reports it.
     *
     * @param input the command up to and including its input
     */
    static String describe(List<String> input, Path folder, Runner runner, Fault onTimeout) throws IOException {
        List<String> command = new ArrayList<>(input);
        command.set(command.indexOf("-v") + 1, "info");
        if (runner.run(command).timedOut()) {
            throw onTimeout.exception();
        }
        try (InputStream in = Files.newInputStream(folder.resolve(Decoder.LOG))) {
            return new String(in.readNBytes(MAX_DESCRIPTION_BYTES), StandardCharsets.ISO_8859_1);
        }
    }

    /** The filters around those that scale. Tone mapping needs zimg, and comes last because it is slow. */
    static String build(String description, String scale) {
        String filters = "yadif=deint=interlaced," + scale;
        Matcher stream = STREAM.matcher(description);
        Matcher hdr = HDR.matcher(stream.find() ? stream.group() : "");
        if (!hdr.find() || !description.contains("--enable-libzimg")) {
            return filters;
        }
        // zscale refuses subsampled pictures of an odd size, and frames that lack one of these tags.
        return filters + ",scale=out_range=tv,format=yuv444p10le,setparams=range=tv"
                + ":colorspace=" + (hdr.group(1).equals("bt709") ? "bt709" : "bt2020nc")
                + ":color_primaries=" + (Set.of("bt709", "smpte432").contains(hdr.group(2)) ? hdr.group(2) : "bt2020")
                + ":color_trc=" + hdr.group(3)
                + TONE_MAPPING;
    }
}
