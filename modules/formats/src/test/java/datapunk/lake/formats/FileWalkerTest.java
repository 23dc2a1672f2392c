package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.mail.EmlReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.api.Test;

final class FileWalkerTest {
    private static final byte[] THREE = TestArchives.records(3);
    private static final String TAKEOUT = "Takeout/Standortverlauf (Zeitachse)/Irgendwas.dat";

    private static String why(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Partial partial -> partial.why();
            case Outcome.Failed failed -> failed.why();
            case Outcome.Complete _, Outcome.Skipped _ -> throw new AssertionError(outcome);
        };
    }

    private static int count(RecordingVisitor visitor) {
        return visitor.all().positions().size();
    }

    private static void assertComplete(RecordingVisitor visitor, String end) {
        assertInstanceOf(Outcome.Complete.class, visitor.outcome(end), () -> String.valueOf(visitor.outcomes));
    }

    @Test
    void theReaderOfAPlainFileFollowsFromItsContent() {
        RecordingVisitor visitor = RecordingVisitor.of(THREE);
        assertEquals("google-records", visitor.items.getFirst().format());
        assertEquals(new Outcome.Complete(THREE.length), visitor.outcome("in.bin"));
        assertEquals(3, count(visitor));
        assertEquals(THREE.length, visitor.progress.getLast());
    }

    @Test
    void noOtherReaderIsAskedAboutAnEmail() {
        var asked = new AtomicInteger();
        FormatReader other = new FormatReader() {
            @Override
            public String format() {
                return "other";
            }

            @Override
            public FormatDescription description() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int certainty(ContentHead head) {
                asked.incrementAndGet();
                return 0;
            }

            @Override
            public void read(Content content, Sink sink) {
                throw new UnsupportedOperationException();
            }
        };
        var walker = new FileWalker(new FormatReaders(List.of(other, new EmlReader())));
        assertEquals(
                "eml",
                new RecordingVisitor()
                        .walk(walker, SampleFiles.of("eml"))
                        .items
                        .getFirst()
                        .format());
        assertEquals(0, asked.get());
        new RecordingVisitor().walk(walker, THREE);
        assertEquals(1, asked.get());
    }

    @Test
    void aFileInWhichNothingIsFoundSaysSo() {
        byte[] empty =
                "{'type':'FeatureCollection','features':[]}".replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        RecordingVisitor visitor = RecordingVisitor.of(empty);
        assertEquals("geojson", visitor.items.getFirst().format());
        assertEquals(Map.of("records", 0L), visitor.all().elements);
    }

    @Test
    void aZipIsEnteredFirstAndThenItsEntries() {
        RecordingVisitor visitor =
                RecordingVisitor.of(TestArchives.zip("Takeout/", "", TAKEOUT, THREE, "Takeout/letter.txt", "Dear Ada"));
        assertEquals(
                List.of("in.bin", "in.bin!/" + TAKEOUT, "in.bin!/* (document)"),
                visitor.items.stream().map(ContentVisitor.ContentInfo::path).toList());
        assertEquals(
                List.of("zip", "google-records", "document"),
                visitor.items.stream().map(ContentVisitor.ContentInfo::format).toList());
        assertEquals(THREE.length, visitor.items.get(1).bytes());
        assertComplete(visitor, "(document)");
        assertComplete(visitor, "in.bin");
        assertEquals(3, count(visitor));
    }

    @Test
    void storedEntriesTarAndTgzAndGzipAreReadAlike() {
        assertEquals(3, count(RecordingVisitor.of(TestArchives.storedZip(TAKEOUT, THREE))));
        RecordingVisitor tar = RecordingVisitor.of(TestArchives.tar(TAKEOUT, THREE, "empty", ""));
        assertEquals("tar", tar.items.getFirst().format());
        assertEquals(3, count(tar));
        RecordingVisitor tgz =
                RecordingVisitor.of(TestArchives.gzip(TestArchives.tar("x".repeat(200) + "/ü.json", THREE)));
        assertEquals("tgz", tgz.items.getFirst().format());
        assertEquals(3, count(tgz));
        RecordingVisitor gzip = RecordingVisitor.of(TestArchives.gzip(THREE));
        assertEquals("in.bin", gzip.items.getFirst().path());
        assertEquals("google-records", gzip.items.getFirst().format());
        assertEquals(3, count(gzip));
        assertComplete(gzip, "in.bin");
    }

    @Test
    void aGzipOfSeveralMembersIsReadToItsEnd() {
        byte[] first = TestArchives.gzip(Arrays.copyOf(THREE, 100));
        byte[] second = TestArchives.gzip(Arrays.copyOfRange(THREE, 100, THREE.length));
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        assertEquals(3, count(RecordingVisitor.of(both)));
    }

    @Test
    void archivesWithinArchivesAreFollowedThreeDeep() {
        byte[] two = TestArchives.gzip(TestArchives.tar("b.zip", TestArchives.zip("c.json", THREE)));
        RecordingVisitor visitor = RecordingVisitor.of(TestArchives.zip("a.tgz", two));
        assertEquals("in.bin!/a.tgz!/b.zip!/c.json", visitor.items.getLast().path());
        assertEquals(3, count(visitor));
        RecordingVisitor deeper = RecordingVisitor.of(TestArchives.zip("x.zip", TestArchives.zip("a.tgz", two)));
        assertEquals(0, count(deeper));
        assertTrue(why(deeper.outcome("b.zip")).contains("exceeds the limit"));
        assertInstanceOf(Outcome.Partial.class, deeper.outcome("in.bin"));
    }

    @Test
    void zip64IsRead() throws IOException {
        var channel = new SeekableInMemoryByteChannel();
        try (var zip = new ZipArchiveOutputStream(channel)) {
            zip.setUseZip64(Zip64Mode.Always);
            zip.putArchiveEntry(new ZipArchiveEntry(TAKEOUT));
            zip.write(THREE);
            zip.closeArchiveEntry();
        }
        RecordingVisitor visitor = RecordingVisitor.of(Arrays.copyOf(channel.array(), (int) channel.size()));
        assertEquals(3, count(visitor));
        assertComplete(visitor, "in.bin");
    }

    @Test
    void aTruncatedZipKeepsTheRecordsBefore() {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", TestArchives.records(5000), "c.json", THREE);
        RecordingVisitor visitor = RecordingVisitor.of(Arrays.copyOf(zip, zip.length / 2));
        assertInstanceOf(Outcome.Complete.class, visitor.outcome("a.json"));
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("b.json"));
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"));
        assertTrue(count(visitor) > 1000, "kept " + count(visitor));
        assertTrue(why(visitor.outcome("in.bin")).contains("Download"));
    }

    @Test
    void aZipWithoutItsDirectoryGivesAllEntriesAndIsPartial() {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", THREE);
        RecordingVisitor visitor = RecordingVisitor.of(Arrays.copyOf(zip, zip.length - 30));
        assertEquals(6, count(visitor));
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"));
    }

    @Test
    void aCorruptEntryIsPartialAndTheOthersAreRead() {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", TestArchives.records(5000), "c.json", THREE);
        Arrays.fill(zip, zip.length / 2, zip.length / 2 + 40, (byte) 0xff);
        RecordingVisitor visitor = RecordingVisitor.of(zip);
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("b.json"));
        assertComplete(visitor, "a.json");
        assertComplete(visitor, "c.json");
        assertTrue(why(visitor.outcome("in.bin")).contains("b.json"));
    }

    @Test
    void aWrongChecksumIsReported() {
        byte[] zip = TestArchives.storedZip("a.json", THREE);
        int digit = new String(zip, StandardCharsets.ISO_8859_1).indexOf("1400000000000");
        zip[digit] = '2';
        RecordingVisitor visitor = RecordingVisitor.of(zip);
        assertEquals(3, count(visitor));
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("a.json"));
    }

    @Test
    void aTruncatedTgzKeepsTheRecordsBefore() {
        byte[] tgz = TestArchives.gzip(TestArchives.tar("a.json", THREE, "b.json", TestArchives.records(5000)));
        RecordingVisitor visitor = RecordingVisitor.of(Arrays.copyOf(tgz, tgz.length * 2 / 3));
        assertComplete(visitor, "a.json");
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("b.json"));
        assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"));
        assertTrue(count(visitor) > 1000);
    }

    @Test
    void namesThatLeadOutOfTheArchiveAreRefusedAndTheOthersRead() {
        for (String name : List.of("../../etc/passwd", "/etc/passwd", "a/../../b", "C:\\x\\y", "..\\up")) {
            RecordingVisitor visitor = RecordingVisitor.of(TestArchives.zip(name, THREE, "good.json", THREE));
            assertEquals(3, count(visitor), name);
            ContentVisitor.ContentInfo refused = visitor.items.stream()
                    .filter(i -> i.format().equals("unknown"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(refused.message().orElseThrow().contains("outside"), name);
            assertTrue(why(visitor.outcome(refused.path())).contains("outside"), name);
            assertInstanceOf(Outcome.Partial.class, visitor.outcome("in.bin"));
        }
    }

    @Test
    void linksAndDevicesAreRefused() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            var link = new TarArchiveEntry("link", TarArchiveEntry.LF_SYMLINK);
            link.setLinkName("/etc/passwd");
            tar.putArchiveEntry(link);
            tar.closeArchiveEntry();
            tar.putArchiveEntry(new TarArchiveEntry("device", TarArchiveEntry.LF_CHR));
            tar.closeArchiveEntry();
        }
        RecordingVisitor tar = RecordingVisitor.of(bytes.toByteArray());
        assertTrue(why(tar.outcome("link")).contains("link"));
        assertTrue(why(tar.outcome("device")).contains("device"));

        var channel = new SeekableInMemoryByteChannel();
        try (var zip = new ZipArchiveOutputStream(channel)) {
            var link = new ZipArchiveEntry("link");
            link.setUnixMode(0120777);
            zip.putArchiveEntry(link);
            zip.write(TestArchives.text("/etc/passwd"));
            zip.closeArchiveEntry();
        }
        assertTrue(why(RecordingVisitor.of(Arrays.copyOf(channel.array(), (int) channel.size()))
                        .outcome("link"))
                .contains("link"));
    }

    @Test
    void anEncryptedEntryIsRefusedWithAReason() {
        byte[] zip = TestArchives.zip("a.json", THREE);
        zip[6] |= 1;
        int directory = new String(zip, StandardCharsets.ISO_8859_1).indexOf("PK\u0001\u0002");
        zip[directory + 8] |= 1;
        assertTrue(why(RecordingVisitor.of(zip).outcome("a.json")).contains("encrypted"));
    }

    @Test
    void decompressionBombsAreStopped() {
        byte[] zeros = TestArchives.text("{\"locations\":[{\"latitudeE7\":1" + " ".repeat(2_000_000) + "}]}");
        var ratio = new FileWalker(FormatReaders.standard(), new ArchiveLimits(3, 100, 1L << 40, 100, 100_000));
        RecordingVisitor bomb = new RecordingVisitor().walk(ratio, TestArchives.zip("a.json", zeros, "b.json", THREE));
        assertTrue(why(bomb.outcome("a.json")).contains("bomb"));
        assertInstanceOf(Outcome.Partial.class, bomb.outcome("in.bin"));
        assertTrue(
                why(new RecordingVisitor().walk(ratio, TestArchives.gzip(zeros)).outcome("in.bin"))
                        .contains("bomb"));

        var bytes = new FileWalker(FormatReaders.standard(), new ArchiveLimits(3, 100, 100_000, 1000, 1L << 40));
        assertTrue(why(new RecordingVisitor()
                        .walk(bytes, TestArchives.zip("a.json", zeros))
                        .outcome("a.json"))
                .contains("100,000"));

        var entries = new FileWalker(FormatReaders.standard(), new ArchiveLimits(3, 2, 1L << 40, 1000, 1L << 40));
        byte[] many = TestArchives.zip("a", THREE, "b", THREE, "c", THREE, "d", THREE);
        assertEquals(6, count(new RecordingVisitor().walk(entries, many)));
        assertTrue(why(new RecordingVisitor().walk(entries, many).outcome("in.bin"))
                .contains("limit of 2 entries"));
        byte[] tar = TestArchives.tar("a", THREE, "b", THREE, "c", THREE);
        assertTrue(
                why(new RecordingVisitor().walk(entries, tar).outcome("in.bin")).contains("limit of 2 entries"));
    }

    @Test
    void contentsThatTheVisitorSkipsAreNotRead() {
        byte[] zip = TestArchives.zip("a.json", THREE, "b.json", THREE);
        var notA = new RecordingVisitor(info -> !info.path().endsWith("a.json"));
        notA.walk(new FileWalker(FormatReaders.standard()), zip);
        assertEquals(new Outcome.Skipped(), notA.outcome("a.json"));
        assertEquals(3, count(notA));
        var known = new RecordingVisitor(info -> false);
        known.walk(new FileWalker(FormatReaders.standard()), zip);
        assertEquals(1, known.items.size());
        assertEquals(new Outcome.Skipped(), known.outcome("in.bin"));
    }

    @Test
    void progressIsInBytesOfTheOuterFileAndNeverGoesBack() {
        byte[] zip =
                TestArchives.storedZip("a.json", TestArchives.records(40_000), "b.json", TestArchives.records(40_000));
        RecordingVisitor visitor = RecordingVisitor.of(zip);
        assertTrue(visitor.progress.size() > 4);
        assertEquals(visitor.progress.stream().sorted().toList(), visitor.progress);
        assertEquals(zip.length, visitor.progress.getLast());
    }

    @Test
    void contentsWithoutAReaderAreDescribed() {
        assertDescribed("", "empty");
        assertDescribed("Rar!", "RAR");
        assertDescribed("<!DOCTYPE html><html><title>Google Data Export Archive Contents</title>", "index page");
        assertDescribed("{}", "empty JSON");
        assertDescribed("[ ]", "empty JSON");
        assertDescribed("\"latitudeE7\": 1 }, {", "JSON fragment");
        assertDescribed("Your Timeline backups are encrypted", "encrypted");
        assertDescribed("{\"a\":1}", "JSON");
        assertDescribed("[{\"placeUrl\":\"x\",\"selectedChoice\":\"y\"}]", "Google Maps");
        assertDescribed("<?xml version='1.0'?><osm/>", "XML");
        assertDescribed("<ClinicalDocument><id extension='Health Export CDA'/>", "Apple Health's export.xml");
        assertDescribed("a;b\n1;2\n", "CSV");
        assertDescribed("\0\0\0\1Bud1\0", "DS_Store");
        assertDescribed("hello", "text");
        assertDescribed("\1\2\3\0\4", "binary");
    }

    private static void assertDescribed(String latin1, String word) {
        RecordingVisitor visitor = RecordingVisitor.of(latin1.getBytes(StandardCharsets.ISO_8859_1));
        assertEquals("unknown", visitor.items.getFirst().format());
        String why = why(visitor.outcome("in.bin"));
        assertTrue(why.contains(word) && why.contains("Expected"), why);
        assertEquals(why, visitor.items.getFirst().message().orElseThrow());
    }

    @Test
    void aZipWithoutEntriesFailsWithAReason() {
        assertTrue(why(RecordingVisitor.of(TestArchives.text("PK\u0003\u0004")).outcome("in.bin"))
                .contains("contains no files"));
        assertTrue(
                why(RecordingVisitor.of(TestArchives.zip()).outcome("in.bin")).contains("contains no files"));
    }
}
