package datapunk.lake.media.source;

import datapunk.lake.formats.archive.ZipPart;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.catalogue.Source;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.originals.FileStores;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipException;
import org.apache.commons.io.input.BoundedInputStream;

/** Reads sources from disks and buckets. All methods block. Thread-safe. */
public final class Sources {
    private static final int BUFFER = 64 * 1024;
    private static final int MAX_SEPARATOR = 1000;

    private final FileStores stores;
    private final ChangedSources changed = new ChangedSources();

    /** A range of a local file. */
    public record Range(Path path, long offset, long length) {}

    /** A file as an object. A local file is one in its folder. */
    private record Address(ObjectStore store, String key) {
        static Address of(Path file) {
            Path whole = file.toAbsolutePath().normalize();
            return new Address(
                    new FolderStore(whole.getRoot()),
                    whole.getRoot().relativize(whole).toString());
        }
    }

    /** Reads from these stores. */
    public Sources(FileStores stores) {
        this.stores = stores;
    }

    /** The stores. */
    public FileStores stores() {
        return stores;
    }

    private Address address(String path, String key) throws IOException {
        if (key.isEmpty() && BucketUrl.isUrl(path)) {
            BucketUrl url = BucketUrl.parse(path);
            return new Address(stores.buckets().open(url.root()), url.key());
        }
        if (key.isEmpty()) {
            return Address.of(Path.of(path));
        }
        Path local = stores.originals().folder().resolve(key);
        Optional<ObjectStore> shared = stores.originals().shared();
        if (Files.exists(local)) {
            return Address.of(local);
        }
        // Without a shared store, it may be in another data folder on this machine. A user's own file is no substitute.
        boolean isStoredElsewhere = path.endsWith(key) && !BucketUrl.isUrl(path);
        return shared.map(store -> new Address(store, key))
                .orElseGet(() -> Address.of(isStoredElsewhere ? Path.of(path) : local));
    }

    /** Size and time of a file, if it exists. {@code key} is empty unless the lake keeps it. */
    public Optional<StoredObject> find(String path, String key) throws IOException {
        try {
            Address address = address(path, key);
            return address.store().find(address.key());
        } catch (FileSystemException | InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** Whether a source is there as it was scanned. */
    public boolean isUnchanged(Source source) throws IOException {
        return find(source.path(), source.key())
                .filter(now -> isSame(source, now))
                .isPresent();
    }

    private static boolean isSame(Source source, StoredObject now) {
        return now.bytes() == source.bytes() && (!source.key().isEmpty() || now.modified() == source.modified());
    }

    /** Whether a source is, or may soon be, only in a bucket. A container cannot be read in place there. */
    public boolean isInBucket(Source source) {
        return source.key().isEmpty()
                ? BucketUrl.isUrl(source.path())
                : stores.originals().shared().isPresent();
    }

    /** A whole source as a local file, downloaded if necessary. */
    public LocalCopy fetch(Source source) throws IOException {
        Address address = address(source.path(), source.key());
        return LocalCopy.of(address.store(), address.key(), stores.temporary(), _ -> {});
    }

    /** Whether a location can be read now. In a file that has changed, the same item must still be in that range. */
    public boolean isReadable(Location location) throws IOException {
        Source source = location.source();
        Optional<StoredObject> now = location.packed() ? Optional.empty() : find(source.path(), source.key());
        if (now.isEmpty() || isSame(source, now.get())) {
            return now.isPresent();
        }
        if (!location.isMail() && location.zip().isEmpty() && now.get().bytes() != source.bytes()) {
            return false;
        }
        return changed.hasItem(location, now.get(), () -> open(location));
    }

    private static boolean isInContainer(Location location) {
        return location.entry() >= EntryWalker.FIRST_CONTAINED_FILE;
    }

    /** The container is downloaded only if the lake has moved it to a bucket since its scan. */
    private InputStream openInContainer(Location location) throws IOException {
        // An open file stays readable when its temporary name is deleted.
        try (LocalCopy container = fetch(location.source())) {
            return Containers.open(container.path(), location.source().name(), location.path());
        }
    }

    private InputStream open(Location location) throws IOException {
        if (isInContainer(location)) {
            return openInContainer(location);
        }
        Address address = address(location.source().path(), location.source().key());
        Optional<ZipPart> zip = location.zip();
        InputStream in =
                address.store().open(address.key(), zip.map(ZipPart::offset).orElse(location.start()));
        try {
            if (zip.isPresent()) {
                ZipPart.skipHeader(in);
                in = zip.get().unpack(in);
                in.skipNBytes(location.start());
            }
            return BoundedInputStream.builder()
                    .setInputStream(in)
                    .setMaxCount(location.length())
                    .get();
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** The range, if it can be read from a local file without unpacking. */
    public Optional<Range> inPlace(Location location) throws IOException {
        Address address = address(location.source().path(), location.source().key());
        Optional<Path> path = address.store().path(address.key());
        if (path.isEmpty()
                || isInContainer(location)
                || location.zip().filter(ZipPart::deflated).isPresent()) {
            return Optional.empty();
        }
        long offset = location.start();
        if (location.zip().isPresent()) {
            try (InputStream in =
                    address.store().open(address.key(), location.zip().get().offset())) {
                offset += location.zip().get().offset() + ZipPart.skipHeader(in);
            }
        }
        return Optional.of(new Range(path.get(), offset, location.length()));
    }

    /** Makes the bytes available under a new name: as a link if they are a whole local file, else as a checked copy. */
    public void linkOrCopy(Location location, Path target) throws IOException {
        Optional<Range> range = inPlace(location);
        if (range.isPresent() && Files.size(range.get().path()) == location.length()) {
            Files.createSymbolicLink(target, range.get().path());
        } else {
            copy(location, target);
        }
    }

    /** Copies the bytes to a new file. A file from a zip is checked against its CRC. */
    public void copy(Location location, Path target) throws IOException {
        Scratch.requireSpace(
                Objects.requireNonNull(target.getParent()), location.length(), "unpack " + location.name());
        try (var in = new CheckedInputStream(open(location), new CRC32());
                OutputStream out = Files.newOutputStream(target)) {
            byte[] buffer = new byte[BUFFER];
            long copied = 0;
            for (int n = in.readNBytes(buffer, 0, BUFFER); n > 0; n = in.readNBytes(buffer, 0, BUFFER)) {
                out.write(buffer, 0, n);
                copied += n;
            }
            boolean isIntact = location.isMail()
                    || location.zip()
                            .map(zip -> zip.crc() == in.getChecksum().getValue())
                            .orElse(true);
            // An email in Outlook changes its length when it is moved, because its folder is one of its headers.
            if ((copied != location.length() && !isInContainer(location)) || !isIntact) {
                throw MediaFaults.DAMAGED.exception();
            }
        } catch (ZipException | EOFException _) {
            throw MediaFaults.DAMAGED.exception();
        }
    }

    /** An email of a mailbox without its separator line. */
    public static Range withoutSeparator(Range mail) throws IOException {
        try (InputStream in = Files.newInputStream(mail.path())) {
            in.skipNBytes(mail.offset());
            String start = new String(
                    in.readNBytes((int) Math.min(mail.length(), MAX_SEPARATOR)), StandardCharsets.ISO_8859_1);
            int skipped = start.startsWith("From ") ? start.indexOf('\n') + 1 : 0;
            return new Range(mail.path(), mail.offset() + skipped, mail.length() - skipped);
        }
    }
}
