package datapunk.lake.ingest.watch;

import datapunk.lake.bus.ingest.FolderApi.State;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.archive.Packing;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Tells from the bytes of a quiet file whether it is worth an import. */
final class FileContents {
    /** A zip ends with a list of its entries, behind which there may be a comment of 64 kB. */
    private static final int LONGEST_END = 22 + 0xffff;

    private static final String END = "PK\u0005\u0006";

    private final FormatReaders readers;

    FileContents(FormatReaders readers) {
        this.readers = readers;
    }

    /** What to do with a file: import it, or why not. Blocks. */
    State judge(Path path) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] head = bytes(file, 0, ContentHead.LENGTH);
            Packing packing = Packing.of(head, head.length);
            if (packing == Packing.ZIP) {
                byte[] end = bytes(file, Math.max(0, file.length() - LONGEST_END), LONGEST_END);
                return text(end).contains(END) ? State.IMPORTED : State.INCOMPLETE;
            }
            return judge(head, path.toString());
        }
    }

    /** The same for a file that is known to be complete. */
    State judge(InputStream file, String path) throws IOException {
        return judge(file.readNBytes(ContentHead.LENGTH), path);
    }

    private State judge(byte[] head, String path) {
        ContentHead named = new ContentHead(head).named(path);
        boolean isRead = Packing.of(head, head.length) != Packing.NONE
                || readers.find(named).or(() -> readers.findLastResort(named)).isPresent();
        return isRead ? State.IMPORTED : State.NOT_READ;
    }

    private static byte[] bytes(RandomAccessFile file, long from, int most) throws IOException {
        byte[] bytes = new byte[(int) Math.min(most, file.length() - from)];
        file.seek(from);
        file.readFully(bytes);
        return bytes;
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
