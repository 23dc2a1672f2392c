package datapunk.lake.formats.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.TestArchives;
import datapunk.lake.formats.archive.FileEdit.Range;
import datapunk.lake.testkit.OtherPrograms;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other programs read what it writes. */
class FileRewriterTest {
    private static final FileEdit REMOVE = new FileEdit.Remove();

    @TempDir
    Path folder;

    private boolean rewrite(String name, Map<String, FileEdit> edits) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(folder.resolve("new")))) {
            return new FileRewriter(edits, folder).rewrite(folder.resolve(name), name, out);
        }
    }

    @Test
    void encryptedEntriesStayReadableAndEmailsAreCutOutOfAMailbox() throws Exception {
        Files.writeString(folder.resolve("secret.txt"), "locked");
        Files.writeString(folder.resolve("a.mbox"), "From 1\nFrom 2\nTo: 3\nFrom 4\n");
        Files.writeString(Files.createDirectory(folder.resolve("Maja")).resolve("gone.txt"), "gone");
        OtherPrograms.run(folder, "zip", "-P", "word", "a.zip", "secret.txt");
        OtherPrograms.run(folder, "zip", "-r", "-fz", "a.zip", "Maja", "a.mbox");

        var cut = new FileEdit.CutEmails(List.of(new Range(7, 14), new Range(20, Long.MAX_VALUE)));
        assertTrue(rewrite("a.zip", Map.of("a.zip!/Maja/gone.txt", REMOVE, "a.zip!/a.mbox", cut)));

        OtherPrograms.run(folder, "unzip", "-t", "-P", "word", "new");
        assertEquals(
                "secret.txt\na.mbox",
                OtherPrograms.run(folder, "unzip", "-Z1", "new").strip());
        assertEquals(
                "lockedFrom 1\nFrom - Thu Jan  1 00:00:00 1970\nTo: 3",
                OtherPrograms.run(folder, "unzip", "-p", "-P", "word", "new").strip());
    }

    @Test
    void aCalendarKeepsItsOffsets() throws IOException {
        String deleted = "BEGIN:VEVENT\r\nSUMMARY:a\r\nEND:VEVENT\r\n";
        String place = "LOCATION:Quince\r\n Street\r\nGEO:1;2\r\n";
        String calendar =
                "BEGIN:VCALENDAR\r\n%sBEGIN:VEVENT\r\n%sEND:VEVENT\r\nBEGIN:VTODO\r\nGEO:3;4\r\nEND:VTODO\r\nEND:VCALENDAR";
        Files.writeString(folder.resolve("a.ics"), calendar.formatted(deleted, place));

        rewrite("a.ics", Map.of("a.ics", new FileEdit.BlankEntries(Set.of(17L), Set.of(17L + deleted.length()))));

        assertEquals(
                calendar.formatted("\n".repeat(deleted.length()), "\n".repeat(place.length())),
                Files.readString(folder.resolve("new")));
    }

    @Test
    void aZipMayHaveMoreEntriesThanItsFirstFormatAllows() throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(folder.resolve("a.zip"))))) {
            zip.setLevel(0);
            for (int number = 0; number < 66_000; number++) {
                zip.putNextEntry(new ZipEntry("é" + number));
                zip.write(number);
            }
        }
        assertTrue(rewrite("a.zip", Map.of("a.zip!/é7", REMOVE)));
        try (var zip = new ZipFile(folder.resolve("new").toFile())) {
            assertEquals(65_999, zip.size());
            assertEquals(
                    65_999 % 256, zip.getInputStream(zip.getEntry("é65999")).read());
        }
    }

    @Test
    void aFileThatCannotBeRewrittenExactlyIsRefused() throws IOException {
        byte[] tgz = TestArchives.gzip(TestArchives.tar("a", "one", "a", "two", "b", "three"));
        Files.write(folder.resolve("a.tgz"), tgz);
        Files.write(folder.resolve("short.tgz"), Arrays.copyOf(tgz, tgz.length - 9));
        Files.write(folder.resolve("one.zip"), TestArchives.zip("inner.zip", TestArchives.zip("a", "one")));

        assertThrows(IOException.class, () -> rewrite("a.tgz", Map.of("a.tgz!/a", REMOVE)));
        assertThrows(IOException.class, () -> rewrite("a.tgz", Map.of("a.tgz!/c", REMOVE)));
        assertThrows(IOException.class, () -> rewrite("short.tgz", Map.of("short.tgz!/b", REMOVE)));
        assertFalse(rewrite("one.zip", Map.of("one.zip!/inner.zip!/a", REMOVE)), "nothing is left");
    }
}
