package datapunk.lake.formats;

import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.Sha256;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Passes over the originals in a lake's export. Their records are in the export's own files, as they were after the
 * user's read options and deletions. It verifies their checksums, so each archive needs its own instance.
 */
final class ExportOriginals implements FormatReader {
    private static final int HEX_DIGITS = 16;
    private static final String FOLDER = "/" + ExportLayout.ORIGINALS + "/";
    private static final Pattern FILE =
            Pattern.compile(FOLDER + "((uploads|media)(-\\d+)?/|(mail\\.mbox|" + ExportLayout.CHECKSUMS + ")$)");

    /** The start of each listed checksum minus that of each file, so that their order does not matter. */
    private long balance;

    /** Whether the file with this path is one of them. A user's own folder may have the same name. */
    static boolean include(String path) {
        return path.contains(FOLDER) && FILE.matcher(path).find();
    }

    @Override
    public String format() {
        return ExportLayout.ORIGINALS;
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription("Originals in a Datapunk Lake export", "an export with originals", "nothing", "");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public int certainty(ContentHead head) {
        return 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        if (("/" + content.path()).endsWith(FOLDER + ExportLayout.CHECKSUMS)) {
            addListed(new BufferedInputStream(content.bytes()));
        } else {
            balance -=
                    ByteBuffer.wrap(new Sha256().add(content.bytes()).bytes()).getLong();
            sink.count("files");
        }
        sink.assumed(
                "These are the originals of an export. They provide its photos, documents and emails, and add no records.");
    }

    private void addListed(InputStream lines) throws IOException {
        for (byte[] start = lines.readNBytes(HEX_DIGITS); start.length > 0; start = lines.readNBytes(HEX_DIGITS)) {
            String hex = new String(start, StandardCharsets.ISO_8859_1);
            balance += hex.chars().allMatch(HexFormat::isHexDigit) ? HexFormat.fromHexDigitsToLong(hex) : 1;
            int next = 0;
            while (next >= 0 && next != '\n') {
                next = lines.read();
            }
        }
    }

    /** After the end of the archive: a sentence if its originals are not the listed ones. */
    Optional<String> findDamage() {
        return balance != 0
                ? Optional.of(
                        "Originals were changed, added or removed after the export. To find them, unpack it and run"
                                + " sha256sum -c " + ExportLayout.CHECKSUMS + " in " + ExportLayout.ORIGINALS + ".")
                : Optional.empty();
    }
}
