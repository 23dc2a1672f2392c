package datapunk.lake.ingest.source;

import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.Sha256;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An input file of an import, identified by its bytes and not by its name. */
public final class InputFile {
    private final StoreWriteApi.InputPath input;
    private final String name;
    private final WalkFunction walkFunction;
    private @Nullable Path local;
    private byte @Nullable [] sha256;
    private @Nullable String stamp;

    /** A file as it was handed in. */
    public InputFile(StoreWriteApi.InputPath input, WalkFunction walkFunction) {
        this.input = input;
        this.name = input.name();
        this.walkFunction = walkFunction;
    }

    /** Another file that is read in the same way. */
    public InputFile withSameReaders(StoreWriteApi.InputPath other) {
        return new InputFile(other, walkFunction);
    }

    /** Reads from this copy from now on. */
    public InputFile at(Path copy) {
        local = copy;
        return this;
    }

    /** Whether it is read where it was handed in or stored, and not from a temporary copy. */
    boolean isInPlace() {
        return path().equals(Path.of(input.path()));
    }

    Path path() {
        return local == null ? Path.of(input.path()) : local;
    }

    /** Reads the file and everything in it into the visitor. @throws IOException when it cannot be opened or read */
    public void accept(ContentVisitor visitor) throws IOException {
        Path path = path();
        if (Files.isSymbolicLink(path)) {
            throw new IOException("This is a symbolic link and was not followed. Import the file it points to.");
        }
        if (!Files.isRegularFile(path)) {
            throw new IOException(
                    Files.exists(path)
                            ? "This is not a regular file or folder."
                            : "This file no longer exists. Import it again.");
        }
        walkFunction.walk(path, name, visitor);
    }

    /** The name to show to the person. */
    public String name() {
        return name;
    }

    /**
     * The id of a content: the same bytes have the same id, whatever the name of the file. They keep it when the
     * lake rewrites the file without deleted data.
     *
     * @param contentPath path as the {@link ContentVisitor} gets it
     * @throws IOException when the file cannot be opened, or when it is a kept original that is not what it was
     * @throws java.io.IOError when the drive or the network keeps failing
     */
    public UUID contentId(String contentPath) throws IOException {
        byte[] known = sha256;
        byte[] hash = known == null ? hash() : known;
        sha256 = hash;
        return id(new Sha256().add(hash), contentPath);
    }

    private byte[] hash() throws IOException {
        byte[] hash;
        try (var file = SteadyFile.open(path())) {
            hash = new Sha256().add(file.stream()).bytes();
        }
        if (input.kept() && !input.path().endsWith(HexFormat.of().formatHex(hash))) {
            throw new IOException("The stored copy of this file is damaged. Import the file again.");
        }
        return input.identity().isEmpty() ? hash : HexFormat.of().parseHex(input.identity());
    }

    /**
     * The id of a content that no reader can read. Hashing a whole file is not worth it for such a content: without a
     * hash, the id is made from name, size and time of the last change.
     */
    public UUID unreadContentId(String contentPath) {
        byte[] known = sha256;
        return known == null
                ? id(new Sha256().add(fileName() + "\0" + size() + "\0" + lastModified()), contentPath)
                : id(new Sha256().add(known), contentPath);
    }

    /**
     * A hash of the names, sizes and times in a folder, from which {@link FolderIdentity} makes the id of a content.
     *
     * @param inputs all files of an import
     * @param contentPath path as the {@link ContentVisitor} gets it; it begins with the name of the folder
     */
    static UUID folderContentId(List<StoreWriteApi.InputPath> inputs, String contentPath) {
        int folder = contentPath.indexOf('/') + 1;
        var hash = new Sha256();
        for (StoreWriteApi.InputPath input : inputs) {
            if (input.name().startsWith(contentPath.substring(0, folder))) {
                var file = new InputFile(input, (path, name, visitor) -> {});
                // A kept original is named by its hash.
                hash.add(input.name().substring(folder) + "\0" + file.size() + "\0"
                        + (input.kept() ? file.fileName() : file.lastModified()) + "\0");
            }
        }
        return hash.add(contentPath.substring(folder)).id();
    }

    /** Names a file in it for the journal of crashes. */
    public UUID identifyForGuard(FormatReader reader, String path) {
        if (stamp == null) {
            stamp = input.kept() ? fileName() : size() + " " + lastModified();
        }
        return CrashGuard.identify(reader, path, stamp);
    }

    private UUID id(Sha256 file, String contentPath) {
        String inside = contentPath.startsWith(name) ? contentPath.substring(name.length()) : contentPath;
        return file.add(input.identity().isEmpty() ? inside : ExportLayout.withoutSuffix(inside))
                .id();
    }

    private String fileName() {
        return input.path().substring(input.path().lastIndexOf('/') + 1);
    }

    /** Size in bytes, 0 when it is unknown. */
    public long size() {
        return input.bytes() >= 0 ? input.bytes() : new File(input.path()).length();
    }

    /** Of an original or an object, a time that is the same on every host. */
    private long lastModified() {
        return input.kept() || input.bytes() >= 0 ? input.modified() : new File(input.path()).lastModified();
    }
}
