package datapunk.lake.app.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataFolderTest {
    @TempDir
    Path folder;

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Path with(Path path, String mode) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }

    @Test
    void aFolderOfAnOlderLakeIsClosedWithAllThatIsInIt() throws IOException {
        Path data = with(Files.createDirectories(folder.resolve("data")), "rwxr-xr-x");
        Path uploads = with(Files.createDirectories(data.resolve("uploads/hash")), "rwxrwxrwx");
        with(data.resolve("uploads"), "rwxr-xr-x");
        Path takeout = with(Files.writeString(uploads.resolve("takeout.zip"), "private"), "rw-r--r--");
        Path elsewhere = with(Files.writeString(folder.resolve("elsewhere"), "shared"), "rw-r--r--");
        Files.createSymbolicLink(data.resolve("link"), elsewhere);
        assertEquals(Optional.empty(), DataFolder.makePrivate(data));
        assertEquals("rwx------", mode(data));
        assertEquals("rwx------", mode(uploads.getParent()));
        assertEquals("rwx------", mode(uploads));
        assertEquals("rw-------", mode(takeout));
        assertEquals("rw-r--r--", mode(elsewhere), "what a link leads to is not the lake's");
    }

    @Test
    void theAccountOfPostgresKeepsItsWayThrough() throws IOException {
        with(folder, "rwx--x---");
        assertEquals(Optional.empty(), DataFolder.makePrivate(folder));
        assertEquals("rwx--x---", mode(folder));
    }

    @Test
    void aFolderOfSomebodyElseIsNamedInASentence() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "only root can give a folder away");
        Files.setAttribute(folder, "unix:uid", 65_534);
        String sentence = DataFolder.makePrivate(folder).orElseThrow();
        assertTrue(sentence.contains(folder.toRealPath() + ": it is owned by another user"), sentence);
        Files.setAttribute(folder, "unix:uid", 0);
    }

    /** A zip is a file system without owners and modes. */
    @Test
    void aFileSystemWithoutAccessRightsIsNamedInASentence() throws IOException {
        try (var zip = FileSystems.newFileSystem(folder.resolve("disk.zip"), Map.of("create", "true"))) {
            Path data = Files.createDirectory(zip.getPath("/data"));
            Files.writeString(data.resolve("file"), "text");
            String sentence = DataFolder.makePrivate(data).orElseThrow();
            assertTrue(sentence.contains("does not support permissions") && sentence.contains("LAKE_DATA"), sentence);
        }
    }
}
