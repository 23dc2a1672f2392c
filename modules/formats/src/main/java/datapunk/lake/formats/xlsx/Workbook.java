package datapunk.lake.formats.xlsx;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.archive.UnpackGuard;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Sheet;

/** An Excel workbook in memory. Every failure is an {@link IOException} whose message is for the user. */
final class Workbook implements Closeable {
    /** Largest workbook. */
    static final int MAX_BYTES = 20_000_000;

    /** The library holds shared strings and styles in memory, and streams only the sheets. */
    private static final long MAX_PART_BYTES = 32_000_000;

    private static final long MAX_SHEET_RATIO = 100;

    private final ReadableWorkbook book;

    /** The bytes are not a complete zip. */
    static final class NoZipException extends IOException {
        private static final long serialVersionUID = 1;

        NoZipException(Exception cause) {
            super("it is incomplete or damaged", cause);
        }
    }

    /** The bytes are another kind of office document. */
    static final class NoWorkbookException extends IOException {
        private static final long serialVersionUID = 1;

        NoWorkbookException() {
            super("it has no sheets");
        }
    }

    private Workbook(ReadableWorkbook book) {
        this.book = book;
    }

    static Workbook open(byte[] bytes) throws IOException {
        if (bytes.length > MAX_BYTES) {
            throw new IOException("it is larger than 20 MB");
        }
        boolean styled;
        try (ZipFile zip = zip(bytes)) {
            if (zip.getEntry("xl/workbook.xml") == null) {
                throw new NoWorkbookException();
            }
            styled = zip.getEntry("xl/styles.xml") != null;
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                checkSize(zip, entry);
            }
        }
        var options = new ReadingOptions(styled, true);
        return new Workbook(explained(
                "its structure is damaged", () -> new ReadableWorkbook(new ByteArrayInputStream(bytes), options)));
    }

    private static ZipFile zip(byte[] bytes) throws NoZipException {
        try {
            return UnpackGuard.wrapFailures(() -> ZipFile.builder()
                    .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                    .get());
        } catch (IOException e) {
            throw new NoZipException(e);
        }
    }

    /** Unpacks a part to measure it, because the size in the directory may be false. */
    private static void checkSize(ZipFile zip, ZipArchiveEntry entry) throws IOException {
        long limit = entry.getName().toLowerCase(Locale.ROOT).startsWith("xl/worksheets/")
                ? Math.max(MAX_PART_BYTES, MAX_SHEET_RATIO * entry.getCompressedSize())
                : MAX_PART_BYTES;
        long size = explained("it is damaged", () -> {
            long read = 0;
            try (InputStream part = zip.getInputStream(entry)) {
                byte[] buffer = new byte[1 << 16];
                for (int n = 0; n >= 0 && read <= limit; n = part.read(buffer)) {
                    read += n;
                }
            }
            return read;
        });
        if (size > limit) {
            throw new IOException("a part of it expands to more than 32 MB");
        }
    }

    /** Runs a step of the library; any failure gets {@code why} as its message. */
    static <T> T explained(String why, UnpackGuard.Step<T> step) throws IOException {
        try {
            return UnpackGuard.wrapFailures(step);
        } catch (IOException e) {
            throw new IOException(why, e);
        }
    }

    /** Days from 30 December 1899 to its day zero. */
    int dayShift() {
        return book.isDate1904() ? 1462 : 0;
    }

    List<Sheet> sheets() {
        return book.getSheets().toList();
    }

    /** A sheet as CSV. */
    InputStream csv(Sheet sheet) throws IOException {
        return new SheetCsv(sheet);
    }

    /** The beginning of {@link #csv}. */
    ContentHead head(Sheet sheet) throws IOException {
        try (InputStream csv = csv(sheet)) {
            return new ContentHead(csv.readNBytes(ContentHead.LENGTH));
        }
    }

    @Override
    public void close() throws IOException {
        book.close();
    }
}
