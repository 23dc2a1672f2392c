package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.OriginalStore;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** All files that the lake keeps for one member: unfinished uploads and originals. Fault {@code storage-away}. */
public final class AccountFiles {
    /** How many originals one blocking task deletes. */
    private static final int BATCH = 100;

    private final Vertx vertx;
    private final Owner member;
    private final Path unfinished;
    private final OriginalStore originals;

    AccountFiles(Vertx vertx, Owner member, Path unfinished, OriginalStore originals) {
        this.vertx = vertx;
        this.member = member;
        this.unfinished = unfinished;
        this.originals = originals;
    }

    /** The size of the originals and of what has arrived of the unfinished uploads. */
    public Future<Long> countBytes() {
        return blocking(() -> originals.countBytes(member)
                + Stream.of(listUnfinished())
                        .filter(file -> file.getName().endsWith(UploadFolder.PART))
                        .mapToLong(File::length)
                        .sum());
    }

    /** Deletes the unfinished uploads with their folder, and returns whether there were any. */
    public Future<Boolean> deleteUnfinished() {
        return blocking(() -> {
            for (File file : listUnfinished()) {
                Files.deleteIfExists(file.toPath());
            }
            return Files.deleteIfExists(unfinished);
        });
    }

    private File[] listUnfinished() {
        return Objects.requireNonNullElse(unfinished.toFile().listFiles(), new File[0]);
    }

    /** Deletes the originals wherever they are, and returns whether there were any. */
    public Future<Boolean> deleteOriginals() {
        return blocking(() -> List.copyOf(originals.listOf(member).keySet()))
                .compose(keys -> delete(keys).map(!keys.isEmpty()));
    }

    private Future<?> delete(List<String> keys) {
        Future<?> done = Future.succeededFuture();
        for (List<String> batch :
                keys.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
            done = done.compose(_ -> blocking(() -> {
                for (String key : batch) {
                    originals.delete(key);
                }
                return batch;
            }));
        }
        return done.compose(_ -> blocking(() -> {
            originals.deleteRemains(member);
            return member;
        }));
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false)
                .<T>map(Objects::requireNonNull)
                .recover(error -> Future.failedFuture(error instanceof IOException e ? explain(e) : error));
    }

    private static Throwable explain(IOException error) {
        String why = error instanceof StoreException ? error.getMessage() : error + ".";
        return Fault.outside("storage-away", "The account's uploaded files cannot be accessed. " + why)
                .exception();
    }
}
