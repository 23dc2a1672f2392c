package datapunk.lake.web.download;

import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A ZIP file that is written in one pass. It is complete only after {@link #finish}. */
final class ExportZip {
    private static final int BUFFER = 64 * 1024;

    /** Writes the lines of a file, and returns their number. */
    interface Lines {
        long write(OutputStream out) throws IOException;
    }

    private final ZipOutputStream zip;
    private final JsonObject origin;
    private final List<String> manifest = new ArrayList<>();

    /** {@code origin} has the fields that the first line of each file has beside its version and content. */
    ExportZip(OutputStream out, JsonObject origin) {
        this.zip = new ZipOutputStream(out);
        this.origin = origin;
    }

    /** Starts the next file, and returns the stream of its bytes. Closing that stream is not allowed. */
    OutputStream begin(String name, boolean compress) throws IOException {
        zip.closeEntry();
        zip.setLevel(compress ? Deflater.BEST_SPEED : Deflater.NO_COMPRESSION);
        zip.putNextEntry(new ZipEntry(name));
        return zip;
    }

    /** Adds a file of JSON lines, between a line that says what it is and a line with its checksum. */
    void add(String name, String content, Lines lines) throws IOException {
        MessageDigest digest = Sha256.newDigest();
        var out = new BufferedOutputStream(new DigestOutputStream(begin(name, true), digest), BUFFER);
        var header = JsonObject.of("version", ExportLayout.VERSION, "content", content)
                .mergeIn(origin);
        writeLine(out, JsonObject.of(ExportLayout.FRAME, header).encode());
        long count = lines.write(out);
        out.flush();
        var trailer = JsonObject.of("lines", count, "sha256", HexFormat.of().formatHex(digest.digest()));
        writeLine(zip, JsonObject.of(ExportLayout.FRAME, trailer).encode());
        manifest.add(JsonObject.of("file", name).mergeIn(trailer).encode());
    }

    /** The same for lines that are in memory. */
    void add(String name, String content, List<String> lines) throws IOException {
        add(name, content, out -> {
            for (String line : lines) {
                writeLine(out, line);
            }
            return lines.size();
        });
    }

    static void writeLine(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the manifest and the directory. */
    void finish() throws IOException {
        add(ExportLayout.MANIFEST, "manifest", List.copyOf(manifest));
        zip.close();
    }
}
