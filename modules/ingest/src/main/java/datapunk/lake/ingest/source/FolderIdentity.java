package datapunk.lake.ingest.source;

import datapunk.lake.bus.store.RereadApi.FindFolder;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/**
 * Gives the files of one format in a folder their content ID without reading them, so that an unchanged folder is skipped.
 *
 * <p>Names, sizes and modification times are not enough: {@code 2021/statement.pdf} and {@code 2022/statement.pdf} can
 * agree in all three after an archive was unpacked. They make up the first half of the ID. The second half covers the full
 * paths and the times of the last status change, which a program cannot set. By the first half, the store finds the ID that
 * the folder had in an older release, or in an import that is being re-read.
 *
 * @param findEarlier asks the store
 */
public record FolderIdentity(OpenImport request, Function<FindFolder, UUID> findEarlier) {
    /** Returns the ID of a line of the import report, whose path begins with the name of the folder. */
    public UUID identify(String line) {
        UUID listing = InputFile.folderContentId(request.inputs(), line);
        String folder = line.substring(0, line.indexOf('/') + 1);
        // The listing already has the hashes of uploaded files.
        List<InputPath> files = request.inputs().stream()
                .filter(input -> !input.kept() && input.name().startsWith(folder))
                .toList();
        if (files.isEmpty()) {
            // The folder keeps its ID if the lake has taken deleted data out of it since.
            return request.reread().isEmpty()
                    ? listing
                    : findEarlier.apply(new FindFolder(request.owner(), request.id(), listing, line, "", 0));
        }
        var location = new Sha256();
        long lastChange = 0;
        for (InputPath file : files) {
            long changed = readChangeTime(file);
            location.add(file.path() + "\0" + changed + "\0");
            lastChange = Math.max(lastChange, changed);
        }
        var id = new UUID(listing.getMostSignificantBits(), location.id().getMostSignificantBits());
        return findEarlier.apply(new FindFolder(
                request.owner(), request.id(), id, line, files.getFirst().path(), lastChange));
    }

    /** Returns 0 for an object in a bucket, whose modification time cannot be set, and for a missing file. */
    private static long readChangeTime(InputPath file) {
        try {
            return ((FileTime) Files.getAttribute(Path.of(file.path()), "unix:ctime")).toMillis();
        } catch (IOException | InvalidPathException | UnsupportedOperationException _) {
            return 0;
        }
    }
}
