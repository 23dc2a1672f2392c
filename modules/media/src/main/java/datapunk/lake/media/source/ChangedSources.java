package datapunk.lake.media.source;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.media.catalogue.Location;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.objects.StoredObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipException;
import org.apache.commons.io.function.IOSupplier;

/**
 * Checks whether a file whose size or time has changed still has an item where it was. The results are remembered, because
 * a video is requested in many ranges, and each check hashes all of it. Thread-safe.
 */
final class ChangedSources {
    private static final int MAX_REMEMBERED = 1000;

    private record Check(Location location, StoredObject file) {}

    private final Map<Check, Boolean> results = new ConcurrentHashMap<>();

    /** Whether the range of a location has its item, in this state of the file. Blocks. */
    boolean hasItem(Location location, StoredObject file, IOSupplier<InputStream> range) throws IOException {
        var check = new Check(location, file);
        Boolean result = results.get(check);
        if (result == null) {
            result = parseAndCompare(location, range);
            if (results.size() >= MAX_REMEMBERED) {
                results.clear();
            }
            results.put(check, result);
        }
        return result;
    }

    private static boolean parseAndCompare(Location location, IOSupplier<InputStream> range) throws IOException {
        List<ItemRecord> items = new ArrayList<>();
        var finder = new ItemFinder(_ -> location.checksum().isPresent());
        try (InputStream in = range.get()) {
            finder.find(
                    in,
                    location.length(),
                    location.name(),
                    _ -> Optional.of(ReadOptions.NONE),
                    Optional.empty(),
                    found -> items.add(found.record()));
        } catch (ZipException | EOFException _) {
            return false;
        }
        // A document is found once for each spelling of its name.
        return (location.isDocument() || items.size() == 1) && items.stream().anyMatch(item -> isAt(location, item));
    }

    private static boolean isAt(Location location, ItemRecord item) {
        if (location.checksum().isEmpty()) {
            return item.id().equals(location.item());
        }
        Optional<ContentHashes> hashes = ContentHashes.find(item.attributes());
        return hashes.isPresent()
                && hashes.get().checksums().contains(location.checksum().get());
    }
}
