package datapunk.lake.app.cli.media;

import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Says after an import how much space the copies of its packed media can take. */
public final class CopyNotice {
    private static final Set<String> MEDIA =
            Set.of("photo", "video", "sound", "mbox", "eml", "outlook-pst", "outlook-msg", "evernote");
    /** What cannot be read in place even in a zip. */
    private static final Set<String> MAILBOXES = Set.of("mbox", "outlook-pst", "outlook-msg");

    private static final long WORTH_MENTIONING = 10_000_000;

    private CopyNotice() {}

    /** The sentence for an import report, if it has much media that cannot be read in place. */
    public static Optional<String> of(JsonObject report) {
        List<JsonObject> lines = report.getJsonArray("files", new JsonArray()).stream()
                .map(JsonObject.class::cast)
                .toList();
        Set<String> zips = lines.stream()
                .filter(line -> "zip".equals(line.getString("format"))
                        && !line.getString("path").contains("!/"))
                .map(line -> line.getString("path"))
                .collect(Collectors.toSet());
        long bytes = lines.stream()
                .filter(line -> MEDIA.contains(line.getString("format", "")) && isPacked(line, zips))
                .mapToLong(line -> line.getLong("bytes", 0L))
                .sum();
        return bytes < WORTH_MENTIONING
                ? Optional.empty()
                : Optional.of(
                        "Photos, documents and emails that cannot be read inside their archive are copied into the lake, which takes"
                                + " up to " + TextFormat.bytes(bytes)
                                + ". For the progress, run: "
                                + CommandName.with("media"));
    }

    private static boolean isPacked(JsonObject line, Set<String> zips) {
        String path = line.getString("path");
        int archive = path.lastIndexOf("!/");
        String format = line.getString("format");
        return format.equals("evernote")
                || (archive >= 0 && (MAILBOXES.contains(format) || !zips.contains(path.substring(0, archive))));
    }
}
