package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.web.upload.UploadFolder.ArrivedFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.file.AsyncFile;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Unfinished and finished uploads. Thread-safe; each upload is written or verified by one request at a time. */
public final class Uploads {
    /** How long an upload waits for the rest of its bytes. */
    static final Duration PATIENCE = Duration.ofDays(7);

    private static final Logger LOG = Logger.getLogger(Uploads.class.getName());
    private static final long SETTLE_MILLIS = 250;
    /** A request that has sent nothing for this long gives way to another one that continues its upload. */
    private static final long SILENCE_MILLIS = 3_000;

    private final Vertx vertx;
    private final UploadFolder folder;
    private final long limit;
    private final Owner owner;
    private final WorkerExecutor hashing;
    private final Map<String, Work> busy = new ConcurrentHashMap<>();

    /** Uploads in a folder. @param limit largest upload, bytes @param owner of the lake */
    public Uploads(Vertx vertx, Path folder, long limit, Owner owner) {
        this.vertx = vertx;
        this.folder = new UploadFolder(folder, f -> Files.getFileStore(f).getUsableSpace());
        this.limit = limit;
        this.owner = owner;
        this.hashing = vertx.createSharedWorkerExecutor("lake-hashing", 2, 1, TimeUnit.HOURS);
    }

    /** What is being done with an upload. @param sender the request that sends bytes, if it is that */
    private record Work(Optional<HttpServerRequest> sender) {}

    /**
     * A file that was uploaded.
     *
     * @param key id of the upload, or SHA-256 of the file
     * @param name as the person knows it; empty for the name that the upload began with
     * @param bytes its size if known, else -1
     */
    public record UploadedFile(String key, String name, long bytes) {}

    /** The id of an upload or a SHA-256, in lower case; fault {@code parameter-malformed}. */
    public static String key(String text) {
        String key = text.toLowerCase(Locale.ROOT);
        if (!key.matches("[0-9a-f]{64}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")) {
            throw Fault.user(
                            "parameter-malformed",
                            "Invalid upload ID. Use the ID from POST /api/uploads, or the file's SHA-256 (64 hex digits).")
                    .exception();
        }
        return key;
    }

    /**
     * Refuses a SHA-256 from anybody but the owner of the lake: who knows the one of a file would get what another account
     * has sent. Nobody can guess an id. Fault {@code upload-unknown}.
     */
    public void requireKnown(String key, Owner asking) {
        if (UploadFolder.isHash(key) && !asking.equals(owner)) {
            throw Fault.missing(
                            "upload-unknown",
                            "Only the owner can refer to a file by its SHA-256. Start an upload with POST /api/uploads"
                                    + " and use the returned ID.")
                    .exception();
        }
    }

    /** Begins an upload. @return its id; faults {@code upload-too-large}, {@code disk-full} */
    Future<String> begin(String name, long bytes) {
        return bytes > limit ? Future.failedFuture(tooLarge()) : blocking(() -> folder.begin(name, bytes));
    }

    /** Number of bytes of this upload that have arrived. */
    Future<Long> offset(String key) {
        return blocking(() -> folder.offset(key));
    }

    /** Deletes an upload that is not wanted any more. */
    Future<Void> delete(String id) {
        return exclusively(
                        id,
                        Optional.empty(),
                        () -> blocking(() -> {
                            folder.delete(id);
                            return id;
                        }))
                .mapEmpty();
    }

    /**
     * Deletes the uploads that nobody has continued for {@link #PATIENCE}, and files that have arrived and that no import
     * needs, because it was never started.
     *
     * @param needed finds the SHA-256 of all originals that imports need
     */
    public Future<Void> deleteForgotten(Supplier<Future<Set<String>>> needed) {
        Instant time = Instant.now().minus(PATIENCE);
        return blocking(() -> folder.untouchedSince(time))
                .compose(keys -> keys.isEmpty()
                        ? Future.succeededFuture(keys)
                        : needed.get()
                                .compose(hashes -> blocking(() -> {
                                    for (String key : keys) {
                                        folder.forget(key, time, hashes);
                                    }
                                    return keys;
                                })))
                .onFailure(error -> LOG.log(Level.WARNING, "event=uploads-not-deleted", error))
                .mapEmpty();
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false).map(Objects::requireNonNull);
    }

    /** Appends the body of a paused request. @return the new size of the upload, once it would survive a power failure */
    Future<Long> append(String key, long offset, long bytes, HttpServerRequest request) {
        if (bytes > limit - offset) {
            return Future.failedFuture(tooLarge());
        }
        return exclusively(
                key,
                Optional.of(request),
                () -> blocking(() -> {
                            folder.requireOffset(key, offset, bytes);
                            return offset;
                        })
                        .compose(at -> open(key))
                        .compose(file -> write(key, request, file.setWritePos(offset)))
                        .compose(written -> settle(key))
                        .map(settled -> offset + bytes));
    }

    private RuntimeException tooLarge() {
        return Fault.user(
                        "upload-too-large",
                        "The file exceeds the upload limit of " + limit
                                + " bytes. Raise lake.upload.bytes, or import it on the server with: "
                                + CommandName.with("import FILE"))
                .exception();
    }

    private Future<AsyncFile> open(String key) {
        return vertx.fileSystem()
                .open(
                        folder.part(key).toString(),
                        new OpenOptions().setRead(false).setWrite(true).setCreate(true));
    }

    /** Writes one part after the other, so that a crash leaves a file without holes, which can be continued. */
    private Future<Void> write(String key, HttpServerRequest request, AsyncFile file) {
        file.setWriteQueueMaxSize(2);
        var settled = new AtomicReference<Future<Void>>(Future.succeededFuture());
        long timer = vertx.setPeriodic(
                SETTLE_MILLIS, _ -> settled.updateAndGet(last -> last.isComplete() ? settle(key) : last));
        return request.pipe()
                .endOnComplete(false)
                .to(file)
                .recover(error -> Future.failedFuture(toFault(error)))
                .eventually(() -> {
                    vertx.cancelTimer(timer);
                    return file.close();
                })
                .eventually(settled::get);
    }

    /** Hashes what has arrived so far and makes it survive a power failure. While more arrives, it saves time at the end. */
    private Future<Void> settle(String key) {
        return hashing.executeBlocking(
                        () -> {
                            folder.hash(key);
                            folder.secure(key);
                            return key;
                        },
                        false)
                .mapEmpty();
    }

    private static Throwable toFault(Throwable error) {
        for (Throwable e = error; e != null; e = e.getCause()) {
            String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
            if (e instanceof IOException && (message.contains("no space left") || message.contains("quota"))) {
                return UploadFolder.full(0).exception();
            }
        }
        return error;
    }

    /** Verifies uploaded files. @return their final paths, in the order given */
    public Future<List<InputPath>> complete(List<UploadedFile> sent) {
        Future<List<InputPath>> all = Future.succeededFuture(new ArrayList<>());
        for (UploadedFile one : sent) {
            all = all.compose(given -> complete(one).map(file -> {
                given.add(new InputPath(file.path(), file.name(), true));
                return given;
            }));
        }
        return all;
    }

    /** Notes that an import of these files was started, so that they belong to it. */
    public Future<Void> markImported(List<UploadedFile> sent) {
        return blocking(() -> {
                    for (UploadedFile one : sent) {
                        folder.markImported(one.key());
                    }
                    return sent;
                })
                .mapEmpty();
    }

    /** Forgets the uploads whose files were deleted with their imports. */
    public Future<Void> forgetDeleted() {
        return blocking(() -> {
                    folder.forgetDeleted();
                    return folder;
                })
                .mapEmpty();
    }

    /** Moves a file that has arrived to its place outside of the uploads. */
    public interface Mover<T> {
        /** @param file the file to move @param name as the person knows it */
        T move(Path file, String name) throws IOException;
    }

    /**
     * Gives a file that has arrived to a part of the lake that keeps it itself. Then the upload is over, unless that failed.
     * Faults {@code upload-unknown}, {@code upload-incomplete}.
     *
     * @param id from {@code POST /api/uploads}
     */
    public <T> Future<T> handOver(String id, Mover<T> mover) {
        return exclusively(
                id,
                Optional.empty(),
                () -> blocking(() -> {
                    ArrivedFile arrived = folder.unclaimed(id);
                    T moved = mover.move(arrived.path(), arrived.name());
                    folder.delete(id);
                    return moved;
                }));
    }

    private Future<ArrivedFile> complete(UploadedFile one) {
        return exclusively(
                one.key(),
                Optional.empty(),
                () -> hashing.executeBlocking(() -> folder.complete(one.key(), one.name(), one.bytes()), false)
                        .map(Objects::requireNonNull)
                        .recover(error -> Future.failedFuture(toFault(error))));
    }

    private <T> Future<T> exclusively(String key, Optional<HttpServerRequest> sender, Supplier<Future<T>> work) {
        @Nullable Work other = busy.putIfAbsent(key, new Work(sender));
        if (other != null) {
            other.sender().ifPresent(this::endIfSilent);
            return Future.failedFuture(Fault.user(
                            "upload-busy",
                            "Another request is uploading this file. Wait a few seconds, then check its offset.")
                    .exception());
        }
        return work.get().onComplete(done -> busy.remove(key));
    }

    /** Ends a request whose sender is gone without a word, such as a closed laptop. */
    private void endIfSilent(HttpServerRequest request) {
        long before = request.bytesRead();
        vertx.setTimer(SILENCE_MILLIS, _ -> {
            if (!request.isEnded() && request.bytesRead() == before) {
                request.connection().close();
            }
        });
    }
}
