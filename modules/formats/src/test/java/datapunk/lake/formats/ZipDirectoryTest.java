package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.ContentVisitor.Outcome;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Zip files are read by their directory, whatever its size and whatever it claims. */
final class ZipDirectoryTest {
    private static final int DIRECTORY_ENTRY = 0x02014b50;
    private static final byte[] THREE = TestArchives.records(3);

    @TempDir
    private Path folder;

    /** Counts contents and keeps none; stops the reading on request. */
    private static final class CountingVisitor implements ContentVisitor {
        final RuntimeException stop = new IllegalStateException("stopped");
        final CollectingSink sink = new CollectingSink();
        long stopAfter = Long.MAX_VALUE;
        long steps;
        Optional<Outcome> last = Optional.empty();

        @Override
        public Optional<Sink> enter(ContentInfo info) {
            return Optional.of(sink);
        }

        @Override
        public void leave(ContentInfo info, Outcome outcome) {
            last = Optional.of(outcome);
        }

        @Override
        public void progress(long bytes) {
            if (++steps >= stopAfter) {
                throw stop;
            }
        }

        CountingVisitor walk(Path file) throws IOException {
            new FileWalker(FormatReaders.standard()).walk(file, "in.zip", this);
            return this;
        }
    }

    /** One photo, listed this many times; the end record states another number. */
    private Path listed(int times, int stated) throws IOException {
        byte[] one = TestArchives.storedZip("photos/0000000.jpg", new byte[] {(byte) 0xff, (byte) 0xd8, (byte) 0xff});
        int end = one.length - 22;
        int start = ByteBuffer.wrap(one).order(ByteOrder.LITTLE_ENDIAN).getInt(end + 16);
        byte[] entry = Arrays.copyOfRange(one, start, end);
        assertEquals(
                DIRECTORY_ENTRY,
                ByteBuffer.wrap(entry).order(ByteOrder.LITTLE_ENDIAN).getInt());
        Path file = folder.resolve("listed.zip");
        try (var out = new java.io.BufferedOutputStream(Files.newOutputStream(file))) {
            out.write(one, 0, start);
            for (int i = 0; i < times; i++) {
                byte[] number = String.format("%07d", i).getBytes(StandardCharsets.US_ASCII);
                System.arraycopy(number, 0, entry, 46 + "photos/".length(), number.length);
                out.write(entry);
            }
            ByteBuffer record = ByteBuffer.wrap(one, end, 22).slice().order(ByteOrder.LITTLE_ENDIAN);
            record.putShort(8, (short) stated).putShort(10, (short) stated).putInt(12, times * entry.length);
            out.write(one, end, 22);
        }
        return file;
    }

    @Test
    void everyEntryIsFoundWhateverNumberTheArchiveStates() throws IOException {
        assertEquals(70_000, new CountingVisitor().walk(listed(70_000, 5)).sink.counted("files"));
    }

    @Test
    void aTakeoutWithHundredsOfThousandsOfPhotosIsReadToItsLastEntry() throws IOException {
        Path file = folder.resolve("takeout.zip");
        int photos = 70_000;
        try (var zip = new ZipOutputStream(new java.io.BufferedOutputStream(Files.newOutputStream(file)))) {
            for (int i = 0; i < photos; i++) {
                zip.putNextEntry(new ZipEntry("Takeout/Google Photos/" + i + ".jpg"));
                zip.write(0xff);
                zip.write(0xd8);
                zip.write(0xff);
            }
            zip.putNextEntry(new ZipEntry("Takeout/Records.json"));
            zip.write(THREE);
        }
        CountingVisitor visitor = new CountingVisitor().walk(file);
        assertEquals(photos, visitor.sink.counted("files"));
        assertEquals(3, visitor.sink.positions().size());
        assertInstanceOf(Outcome.Complete.class, visitor.last.orElseThrow());
    }

    @Test
    void theVisitorCanStopTheReadingOfADirectory() throws IOException {
        Path file = listed(70_000, 5);
        for (long steps : new long[] {1, 50, 130}) {
            var visitor = new CountingVisitor();
            visitor.stopAfter = steps;
            assertSame(visitor.stop, assertThrows(IllegalStateException.class, () -> visitor.walk(file)));
            assertEquals(steps, visitor.steps);
        }
    }

    @Test
    void theVisitorCanStopTheReadingWithinAnEntry() throws IOException {
        byte[] records = TestArchives.records(100_000);
        for (byte[] bytes : new byte[][] {
            records, TestArchives.storedZip("a.json", records), TestArchives.gzip(TestArchives.tar("a.json", records))
        }) {
            Path file = Files.write(folder.resolve("large"), bytes);
            var visitor = new CountingVisitor();
            visitor.stopAfter = 1;
            assertSame(visitor.stop, assertThrows(IllegalStateException.class, () -> visitor.walk(file)));
        }
    }

    @Test
    void aDirectoryThatIsDamagedInTheMiddleIsNotTrusted() {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", THREE, "c.json", THREE);
        int second = new String(zip, StandardCharsets.ISO_8859_1).lastIndexOf("PK\u0001\u0002");
        zip[second] = 'X';
        RecordingVisitor visitor = RecordingVisitor.of(zip);
        assertEquals(9, visitor.all().positions().size());
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"));
    }

    @Test
    void impossibleNumbersInTheEndRecordLeadToReadingFromTheFront() {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", THREE);
        for (int field : new int[] {10, 12, 16}) {
            for (int value : new int[] {0, 1, 0x7fff_ffff, -1, -2}) {
                byte[] changed = zip.clone();
                ByteBuffer end = ByteBuffer.wrap(changed).order(ByteOrder.LITTLE_ENDIAN);
                end.putInt(zip.length - 22 + field, value);
                assertEquals(6, RecordingVisitor.of(changed).all().positions().size(), field + " " + value);
                end.putShort(zip.length - 22 + 10, (short) 0);
                assertEquals(6, RecordingVisitor.of(changed).all().positions().size(), field + " " + value);
            }
        }
    }

    @Test
    void ofTwoJoinedArchivesTheLastIsReadAndTheOtherIsMentioned() throws IOException {
        var both = new ByteArrayOutputStream();
        both.write(TestArchives.zip("a.json", THREE));
        both.write(TestArchives.zip("b.json", TestArchives.records(5)));
        RecordingVisitor visitor = RecordingVisitor.of(both.toByteArray());
        assertEquals(5, visitor.all().positions().size());
        var partial = assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"));
        assertTrue(partial.why().contains("concatenated"), partial.why());
    }

    @Test
    void anEntryInAnUnknownPackingIsRefusedAndTheOthersAreRead() throws IOException {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", THREE);
        int directory = new String(zip, StandardCharsets.ISO_8859_1).indexOf("PK\u0001\u0002");
        zip[directory + 10] = 14;
        RecordingVisitor visitor = RecordingVisitor.of(zip);
        assertEquals(3, visitor.all().positions().size());
        assertTrue(visitor.item("a.json").message().orElseThrow().contains("unsupported compression method"));
    }

    @Test
    void anEntryWhoseStatedSizeIsALieIsReadAllTheSame() throws IOException {
        for (long lie : new long[] {-5, Long.MIN_VALUE, Long.MAX_VALUE, 4}) {
            var bytes = new ByteArrayOutputStream();
            try (var zip = new ZipArchiveOutputStream(bytes)) {
                zip.setUseZip64(Zip64Mode.Always);
                zip.putArchiveEntry(new ZipArchiveEntry("Records.json"));
                zip.write(THREE);
                zip.closeArchiveEntry();
            }
            ByteBuffer file = ByteBuffer.wrap(bytes.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
            int entry = 0;
            while (file.getInt(entry) != DIRECTORY_ENTRY) {
                entry++;
            }
            int extra = entry + 46 + file.getShort(entry + 28);
            assertEquals(1, file.getShort(extra), "the numbers of 64 bits");
            file.putLong(extra + 4, lie);

            CountingVisitor visitor = new CountingVisitor().walk(Files.write(folder.resolve("lie.zip"), file.array()));
            assertEquals(3, visitor.sink.positions().size(), "stated " + lie);
        }
    }

    @Test
    void anEntryPackedWithBzip2IsRead() throws IOException {
        Path file = folder.resolve("bzip2.zip");
        var packed = new ByteArrayOutputStream();
        try (var bzip2 = new org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream(packed)) {
            bzip2.write(THREE);
        }
        var crc = new java.util.zip.CRC32();
        crc.update(THREE);
        var entry = new ZipArchiveEntry("Records.json");
        entry.setMethod(ZipMethod.BZIP2.getCode());
        entry.setSize(THREE.length);
        entry.setCompressedSize(packed.size());
        entry.setCrc(crc.getValue());
        try (var zip = new ZipArchiveOutputStream(file)) {
            zip.addRawArchiveEntry(entry, new java.io.ByteArrayInputStream(packed.toByteArray()));
        }
        assertEquals(3, RecordingVisitor.of(file).all().positions().size());
    }
}
