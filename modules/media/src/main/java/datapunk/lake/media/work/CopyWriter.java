package datapunk.lake.media.work;

import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.Source;
import datapunk.lake.media.image.MetadataEraser;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import io.vertx.core.json.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes copies to the store of originals, named by their SHA-256. A photo or video is one file. Emails are packed
 * together, in files that are small enough to be written again when one email is deleted.
 */
final class CopyWriter implements Closeable {
    private static final long PACK_BYTES = 16 << 20;
    private static final long BATCH_BYTES = 256 << 20;
    private static final int BATCH_FILES = 100;
    private static final int BATCH_ITEMS = 2000;

    /** A range of a new file. */
    private record Part(Location original, String type, String path, long start, long length, boolean erased) {}

    private record Pending(Path file, Source.Origin origin, List<Part> parts) {}

    private final Workspace workspace;
    private final Owner owner;
    private final Scratch scratch;
    private final List<Pending> pending = new ArrayList<>();
    private final Set<UUID> written = new HashSet<>();
    private @Nullable Pending pack;
    private long bytes;
    private int items;

    CopyWriter(Workspace workspace, Owner owner) throws IOException {
        this.workspace = workspace;
        this.owner = owner;
        this.scratch = workspace.scratch();
    }

    /** Adds the bytes of an email, from a temporary file. */
    void addMail(Location original, Path file) throws IOException {
        if (pack == null || Files.size(pack.file()) >= PACK_BYTES) {
            pack = new Pending(Files.createFile(nextFile()), Source.Origin.COPY, new ArrayList<>());
            pending.add(pack);
        }
        pack.parts()
                .add(new Part(
                        original,
                        original.type(),
                        original.where(),
                        Files.size(pack.file()),
                        original.length(),
                        false));
        try (OutputStream out = Files.newOutputStream(pack.file(), StandardOpenOption.APPEND)) {
            Files.copy(file, out);
        }
        added(original.length());
    }

    /** Adds a photo or video, and takes over its temporary file. */
    void addCopy(Location original, Path file, boolean erased) throws IOException {
        String type = erased ? MetadataEraser.resultType(original.type()) : original.type();
        String path = erased ? MetadataEraser.resultName(original.where(), original.type()) : original.where();
        add(file, Source.Origin.COPY, new Part(original, type, path, 0, Files.size(file), erased));
    }

    /** Adds the preview of a photo or video, and takes over its temporary file. */
    void addPreview(Location original, Path file) throws IOException {
        add(
                file,
                Source.Origin.PREVIEW,
                new Part(original, original.type(), original.where(), 0, Files.size(file), true));
    }

    private void add(Path file, Source.Origin origin, Part part) throws IOException {
        pending.add(new Pending(Files.move(file, nextFile()), origin, List.of(part)));
        added(part.length());
    }

    private Path nextFile() {
        return scratch.path().resolve("copy" + pending.size());
    }

    private void added(long length) throws IOException {
        bytes += length;
        if (++items >= BATCH_ITEMS || bytes >= BATCH_BYTES || pending.size() >= BATCH_FILES) {
            flush();
        }
    }

    /** Stores what was added. The files are durable before any row names them, and held so that no cleaner deletes them. */
    void flush() throws IOException {
        if (pending.isEmpty()) {
            return;
        }
        OriginalStore store = workspace.sources().stores().originals();
        Map<Source, Path> files = new LinkedHashMap<>();
        Map<List<Object>, JsonObject> locations = new LinkedHashMap<>();
        for (Pending one : pending) {
            String key = OriginalKey.of(owner, new Sha256().add(one.file()).hex());
            var source = Source.create(
                    one.origin(), workspace.storePlace(), store.location(key), key, "", Files.size(one.file()), 0);
            if (files.putIfAbsent(source, one.file()) != null) {
                Files.delete(one.file());
            }
            for (Part part : one.parts()) {
                UUID item = part.original().item();
                var location = new Location(
                        item,
                        source,
                        part.type(),
                        part.path(),
                        0,
                        part.start(),
                        part.length(),
                        Optional.empty(),
                        false,
                        part.erased(),
                        part.original().checksum());
                locations.put(
                        List.of(item, source.id(), part.start()),
                        location.json()
                                .put("original", part.original().source().id().toString())
                                .put("original_entry", part.original().entry())
                                .put("original_start", part.original().start()));
            }
        }
        workspace.ask(
                OriginalsApi.HOLD,
                new OriginalsApi.Originals(
                        files.keySet().stream().map(Source::key).collect(Collectors.toSet())));
        for (Map.Entry<Source, Path> file : files.entrySet()) {
            store.move(file.getValue(), file.getKey().key());
        }
        workspace
                .catalogue()
                .write(
                        "copy_add",
                        owner.shard(),
                        Catalogue.json(files.keySet().stream().map(Source::json)),
                        Catalogue.json(locations.values().stream()));
        files.keySet().forEach(source -> written.add(source.id()));
        pending.clear();
        pack = null;
        bytes = 0;
        items = 0;
    }

    /** Whether a copy turned out to have the same bytes as this source. */
    boolean hasWritten(Source source) {
        return written.contains(source.id());
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
