package datapunk.lake.ingest.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InputFileTest {
    @TempDir
    private Path folder;

    @Test
    void aFolderExpandsToItsFilesSortedByPath() throws IOException {
        Files.createDirectories(folder.resolve("b/c"));
        Files.writeString(folder.resolve("b/c/2.json"), "2");
        Files.writeString(folder.resolve("b/1.json"), "1");
        Files.writeString(folder.resolve("a.json"), "0");
        Files.createSymbolicLink(folder.resolve("z"), folder.resolve("b"));

        List<String> names =
                FolderExpander.expand(List.of(new InputPath(folder, "Takeout", false)), Buckets.NONE).stream()
                        .map(input -> input.name())
                        .toList();

        assertEquals(List.of("Takeout/a.json", "Takeout/b/1.json", "Takeout/b/c/2.json", "Takeout/z"), names);
    }

    @Test
    void aMissingPathIsRefused() {
        var missing = List.of(new InputPath(folder.resolve("none"), "none", false));

        assertEquals(
                "file-missing",
                assertThrows(FaultException.class, () -> FolderExpander.expand(missing, Buckets.NONE))
                        .fault()
                        .code());
        assertThrows(
                FaultException.class,
                () -> FolderExpander.expand(List.of(new InputPath(folder, "empty", false)), Buckets.NONE));
    }

    @Test
    void theIdOfAContentDependsOnItsBytesAndItsPathInTheArchive() throws IOException {
        Path one = Files.writeString(folder.resolve("one.zip"), "same");
        Path two = Files.writeString(folder.resolve("two.zip"), "same");
        Path other = Files.writeString(folder.resolve("other.zip"), "else");
        WalkFunction none = (file, name, visitor) -> {};

        var id = inputFile(one, "one.zip", none).contentId("one.zip!/a.json");

        assertEquals(id, inputFile(two, "renamed", none).contentId("renamed!/a.json"));
        assertNotEquals(id, inputFile(one, "one.zip", none).contentId("one.zip!/b.json"));
        assertNotEquals(id, inputFile(other, "one.zip", none).contentId("one.zip!/a.json"));
    }

    private static InputFile inputFile(Path path, String name, WalkFunction walk) {
        return new InputFile(new StoreWriteApi.InputPath(path.toString(), name, false), walk);
    }

    @Test
    void aKeptOriginalThatIsDamagedOnDiskIsNotRead() throws IOException {
        Path file = Files.writeString(folder.resolve(new Sha256().add("whole").hex()), "whole");
        var kept = new StoreWriteApi.InputPath(file.toString(), "a.json", true);
        WalkFunction none = (path, name, visitor) -> {};
        new InputFile(kept, none).contentId("a.json");

        Files.writeString(file, "whole?");

        assertThrows(IOException.class, () -> new InputFile(kept, none).contentId("a.json"));
    }

    @Test
    void aLinkIsNotFollowed() throws IOException {
        Files.writeString(folder.resolve("real"), "x");
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("real"));

        assertThrows(
                IOException.class,
                () -> inputFile(link, "link", (file, name, visitor) -> {}).accept(null));
    }
}
