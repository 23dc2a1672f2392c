package datapunk.lake.media.serve;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.media.MediaApi.Description;
import datapunk.lake.bus.media.MediaApi.Item;
import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.photos.PhotoFilesApi;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.MetadataEraser;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.source.Sources;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.ZipException;

/** Finds the readable file of an item. All methods block. Thread-safe. */
public final class MediaFiles {
    private final Workspace workspace;
    private final Sources sources;

    /** Reads from the sources of this workspace. */
    public MediaFiles(Workspace workspace) {
        this.workspace = workspace;
        this.sources = workspace.sources();
    }

    /** The locations of an item, or those of the file that a sidecar describes. Never empty. */
    List<Location> locations(Item item) {
        return find(item)
                .or(() -> {
                    if (isLocating(item.owner())) {
                        workspace.bus().indexPriority().overrule(item.owner());
                        throw MediaFaults.PENDING.exception();
                    }
                    return find(item); // The scan may have ended since the first lookup.
                })
                .orElseThrow(MediaFaults.UNKNOWN::exception);
    }

    private Optional<List<Location>> find(Item item) {
        Catalogue catalogue = workspace.catalogue();
        List<Location> own = catalogue.locations(item.owner(), item.id());
        if (!own.isEmpty()) {
            return Optional.of(own);
        }
        return workspace.ask(PhotoFilesApi.FIND, new PhotoFilesApi.FindFiles(item.owner(), item.id())).items().stream()
                .map(file -> catalogue.locations(item.owner(), file))
                .filter(found -> !found.isEmpty())
                .findFirst();
    }

    /** Whether an import of this account has not been scanned yet. */
    public boolean isLocating(Owner owner) {
        return isLocating(owner, Optional.empty());
    }

    /** The same for one import, if it is given. */
    public boolean isLocating(Owner owner, Optional<UUID> importId) {
        return !workspace
                .catalogue()
                .read("locating", _ -> true, owner.shard(), importId.orElse(null))
                .isEmpty();
    }

    /** See {@link MediaApi#LIST_FILES}. */
    public MediaApi.LocatedFiles list(MediaApi.ListFiles asked) {
        boolean locating = isLocating(asked.owner());
        return new MediaApi.LocatedFiles(
                workspace
                        .catalogue()
                        .read(
                                "list_files",
                                row -> new MediaApi.LocatedFile(
                                        new ItemId(row.getLong(1), row.getUUID(0)),
                                        row.getString(2),
                                        row.getBoolean(3),
                                        List.of(row.getArrayOfStrings(4))),
                                asked.owner().shard(),
                                asked.after()),
                locating);
    }

    /** The best location that can be read now. */
    public Location readable(List<Location> locations) throws IOException {
        IOException failure = null;
        for (Location location : locations) {
            try {
                if (sources.isReadable(location)) {
                    return location;
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        for (Location location : locations) {
            if (location.packed() && sources.isUnchanged(location.source())) {
                throw MediaFaults.NOT_COPIED.exception();
            }
        }
        boolean isOutside =
                locations.stream().anyMatch(one -> one.source().key().isEmpty());
        throw (isOutside ? MediaFaults.MOVED : MediaFaults.DELETED).exception();
    }

    private Location original(List<Location> locations) throws IOException {
        Location location = readable(locations);
        if (location.isPreview() && !location.type().startsWith("image/")) {
            throw MediaFaults.DROPPED.exception();
        }
        return location;
    }

    private boolean isRedacted(Owner owner, Location location) {
        return !location.isMail() && workspace.redacted(owner).contains(location.item());
    }

    /** See {@link MediaApi#DESCRIBE}. */
    public Description describe(Item item) {
        List<Location> locations = locations(item);
        Location location = locations.getFirst();
        Optional<Fault> problem = Optional.empty();
        try {
            location = original(locations);
        } catch (FaultException e) {
            problem = Optional.of(e.fault());
        } catch (IOException e) {
            problem = Optional.of(fault(e));
        }
        boolean redacted = isRedacted(item.owner(), location);
        boolean erased = problem.isEmpty() && redacted && !location.erased();
        return new Description(
                problem.isPresent() ? location.name() : name(location, erased),
                problem.isPresent() ? location.type() : type(location, erased),
                location.length(),
                location.where(),
                problem,
                redacted || (location.erased() && !location.isPreview()),
                location.isPreview());
    }

    /** See {@link MediaApi#OPEN}. */
    public MediaFile open(Item item) throws IOException {
        return open(item, false);
    }

    /** The same, optionally with the separator line of an email. */
    public MediaFile open(Item item, boolean withSeparator) throws IOException {
        Location location = original(locations(item));
        boolean erase = !location.erased() && isRedacted(item.owner(), location);
        Optional<Sources.Range> inPlace = erase ? Optional.empty() : sources.inPlace(location);
        Sources.Range range = inPlace.isPresent() ? inPlace.get() : unpacked(item.owner(), location, erase);
        if (location.type().equals(Location.MAILBOX) && !withSeparator) {
            range = Sources.withoutSeparator(range);
        }
        return new MediaFile(
                range.path(), range.offset(), range.length(), type(location, erase), name(location, erase));
    }

    private Sources.Range unpacked(Owner owner, Location location, boolean erase) throws IOException {
        var key = new FileCache.Key(
                owner,
                location.item(),
                (erase ? "erased " : "whole ") + location.source().id() + " " + location.entry() + " "
                        + location.start());
        Path file = workspace.cache().get(key, target -> {
            try (Scratch scratch = workspace.scratch()) {
                Path copy = scratch.path().resolve("file");
                sources.copy(location, copy);
                if (erase) {
                    new MetadataEraser(workspace.renderer()).erase(copy, location.type());
                }
                Files.move(copy, target);
            }
        });
        return new Sources.Range(file, 0, Files.size(file));
    }

    private static String type(Location location, boolean erased) {
        return erased ? MetadataEraser.resultType(location.type()) : location.storedType();
    }

    private static String name(Location location, boolean erased) {
        if (location.isPreview()) {
            return location.name() + ".preview.jpg";
        }
        return erased ? MetadataEraser.resultName(location.name(), location.type()) : location.name();
    }

    /** The fault for a failure of a disk or bucket. */
    public static Fault fault(IOException error) {
        if (error instanceof NoSuchFileException
                || error instanceof AccessDeniedException
                || (error instanceof StoreException known && known.kind() == StoreException.Kind.MISSING)) {
            return MediaFaults.MOVED;
        }
        if (error instanceof ZipException || error instanceof EOFException) {
            return MediaFaults.DAMAGED;
        }
        return Fault.outside("media-unavailable", "Cannot read or unpack this file: " + error.getMessage());
    }
}
