package datapunk.lake.backup.account;

import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.store.transfer.AccountReader;
import java.io.IOException;
import java.nio.file.Path;

/** Adds copied originals to the lake's store. */
public record StoreTarget(OriginalStore store, Path temporaryFile) implements AccountReader.OriginalTarget {
    @Override
    public boolean has(String key) throws IOException {
        return store.size(key).isPresent();
    }

    @Override
    public void move(Path file, String key) throws IOException {
        store.move(file, key);
    }

    @Override
    public void delete(String key) throws IOException {
        store.delete(key);
    }
}
