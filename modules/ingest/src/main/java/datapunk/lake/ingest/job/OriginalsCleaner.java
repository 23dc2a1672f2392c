package datapunk.lake.ingest.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.RereadApi.ForgetOriginals;
import datapunk.lake.bus.store.RereadApi.ReleasedOriginal;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Deletes uploaded originals that no import needs any more. What is left when the process dies is deleted by the next
 * call. Blocks.
 */
public final class OriginalsCleaner {
    private static final Logger LOG = Logger.getLogger(OriginalsCleaner.class.getName());
    private final Bus bus;

    /** Asks the store over this bus. */
    public OriginalsCleaner(Bus bus) {
        this.bus = bus;
    }

    /** Deletes what can be deleted now. @throws datapunk.lake.bus.FaultException when the database is away */
    public void clean() {
        List<ReleasedOriginal> released = Retrier.await(bus.ask(RereadApi.LIST_RELEASED, new RereadApi.ListReleased()))
                .originals();
        Map<UUID, List<ReleasedOriginal>> gone = released.stream()
                .filter(original -> original.shared() || delete(Path.of(original.path())))
                .collect(Collectors.groupingBy(ReleasedOriginal::importId));
        gone.forEach((id, originals) -> {
            List<String> paths = originals.stream().map(ReleasedOriginal::path).toList();
            var forget = new ForgetOriginals(originals.getFirst().owner(), id, paths);
            Retrier.await(bus.ask(RereadApi.FORGET_ORIGINALS, forget));
        });
    }

    /** Deletes a file, and the folder that was made for it. @return whether it is gone */
    private static boolean delete(Path original) {
        try {
            Files.deleteIfExists(original);
            Path folder = original.getParent();
            if (folder != null) {
                Files.deleteIfExists(folder);
            }
            return true;
        } catch (DirectoryNotEmptyException e) {
            return true;
        } catch (IOException e) {
            LOG.warning(
                    () -> "event=original-not-deleted reason=" + e.getClass().getSimpleName());
            return false;
        }
    }
}
