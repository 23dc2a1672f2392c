package datapunk.lake.shards.step;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Where this lake keeps what arrives.
 *
 * @param data its data folder
 * @param holdsDatabase whether the database is in that folder too
 */
public record LocalStorage(OriginalStore originals, Path data, boolean holdsDatabase) {
    static FaultException explain(IOException error) {
        return Fault.outside("storage-failed", "The account's original files could not be copied: " + error + ".")
                .exception();
    }
}
