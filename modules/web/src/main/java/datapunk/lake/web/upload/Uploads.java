package datapunk.lake.web.upload;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.model.Owner;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.OriginalStore;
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
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The uploads of all accounts, each in its own folder. Thread-safe; one request at a time works on an upload. */
public final class Uploads {
    /** How long an upload waits for the rest of its bytes. */
    static final Duration PATIENCE = Duration.ofDays(7);

    private static final Logger LOG = Logger.getLogger(Uploads.class.getName());
    private static final long SETTLE_MILLIS = 250;
    /** A request that has sent nothing for this long gives way to another one that continues its upload. */
    private static final long SILENCE_MILLIS = 3_000;

    /** The uploads of the owner are in the folder itself, and those of other accounts in subfolders with this prefix. */
    private static final String ACCOUNT = "account-";

    private final Vertx vertx;
    private final OriginalStore originals;
    private final long limit;
    private final long quota;
    private final Owner owner;
    private final WorkerExecutor hashing;
    private final UploadCompletion completion;
    private final Map<Owner, UploadFolder> folders = new ConcurrentHashMap<>();
    private final Map<Owner, UploadQuota> quotas = new ConcurrentHashMap<>();
    private final Map<Path, Work> busy = new ConcurrentHashMap<>();

    /**
     * Limits in bytes.
     *
     * @param file the largest upload
     * @param quota what each member's kept and unfinished uploads may take together; 0 for no limit
     */
    public record Limits(long file, long quota) {}

    /** Uploads into this store. @param owner of the lake */
    public Uploads(Vertx vertx, Bus bus, OriginalStore originals, Limits limits, Owner owner) {
        this.vertx = vertx;
        this.originals = originals;
        this.limit = limits.file();
        this.quota = limits.quota();
        this.owner = owner;
        this.hashing = vertx.createSharedWorkerExecutor("lake-hashing", 2, 1, TimeUnit.HOURS);
        this.completion = new UploadCompletion(vertx, bus, hashing);
    }

    private UploadFolder folder(Owner account) {
        return folders.computeIfAbsent(
                account,
                _ -> new UploadFolder(
                        account.equals(owner)
                                ? originals.folder()
                                : originals.folder().resolve(ACCOUNT + account.shard()),
                        f -> Files.getFileStore(f).getUsableSpace(),
                        account,
                        originals));
    }

    /** The files of a member, who is not the owner of the lake. */
    public AccountFiles filesOf(Owner member) {
        return new AccountFiles(vertx, member, originals.folder().resolve(ACCOUNT + member.shard()), originals);
    }

    private UploadQuota quotaOf(Owner account) {
        return quotas.computeIfAbsent(account, _ -> new UploadQuota(quota, folder(account), System::nanoTime));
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

    /** Refuses a SHA-256 from anybody but the owner of the lake; fault {@code upload-unknown}. */
    public void requireKnown(String key, Owner asking) {
        if (UploadFolder.isHash(key) && !asking.equals(owner)) {
            throw Fault.missing(
                            "upload-unknown",
                            "Only the administrator can refer to a file by its SHA-256. Start an upload with POST /api/uploads"
                                    + " and use the returned ID.")
                    .exception();
        }
    }

    /** Begins an upload. @return its id; faults {@code upload-too-large}, {@code upload-quota}, {@code disk-full} */
    Future<String> begin(Owner account, String name, long bytes) {
        return bytes > limit
                ? Future.failedFuture(tooLarge())
                : blocking(() -> quota == 0 || account.equals(owner)
                        ? folder(account).begin(name, bytes)
                        : quotaOf(account).begin(name, bytes));
    }

    /** Number of bytes of this upload that have arrived. */
    Future<Long> offset(Owner account, String key) {
        return blocking(() -> folder(account).offset(key));
    }

    /** Deletes an upload that is not wanted any more. */
    Future<Void> delete(Owner account, String id) {
        UploadFolder folder = folder(account);
        return exclusively(
                        List.of(folder.part(id)),
                        Optional.empty(),
                        () -> blocking(() -> {
                            folder.delete(id);
                            quotaOf(account).discardCount();
                            return id;
                        }))
                .mapEmpty();
    }

    /** Deletes the uploads that nobody has continued for {@link #PATIENCE}. */
    public Future<Void> deleteForgotten() {
        Instant time = Instant.now().minus(PATIENCE);
        return blocking(() -> {
                    folder(owner).deleteUntouchedSince(time);
                    for (String name : Objects.requireNonNullElse(
                            originals.folder().toFile().list(), new String[0])) {
                        if (name.matches(ACCOUNT + "[0-9]{1,9}")) {
                            folder(new Owner(Integer.parseInt(name.substring(ACCOUNT.length()))))
                                    .deleteUntouchedSince(time);
                        }
                    }
                    return time;
                })
                .onFailure(error -> LOG.log(Level.WARNING, "event=uploads-not-deleted", error))
                .mapEmpty();
    }

    private <T> Future<T> blocking(Callable<T> work) {
        return vertx.executeBlocking(work, false)
                .<T>map(Objects::requireNonNull)
                .recover(error -> Future.failedFuture(error instanceof StoreException ? toFault(error) : error));
    }

    /** Appends the body of a paused request. @return the new size of the upload, once it would survive a power failure */
    Future<Long> append(Owner account, String key, long offset, long bytes, HttpServerRequest request) {
        if (bytes > limit - offset) {
            return Future.failedFuture(tooLarge());
        }
        UploadFolder folder = folder(account);
        return exclusively(
                List.of(folder.part(key)),
                Optional.of(request),
                () -> blocking(() -> {
                            folder.requireOffset(key, offset, bytes);
                            return offset;
                        })
                        .compose(at -> open(folder.part(key)))
                        .compose(file -> write(folder, key, request, file.setWritePos(offset)))
                        .compose(written -> settle(folder, key))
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

    private Future<AsyncFile> open(Path part) {
        return vertx.fileSystem()
                .open(
                        part.toString(),
                        new OpenOptions().setRead(false).setWrite(true).setCreate(true));
    }

    /** Writes one part after the other, so that a crash leaves a file without holes, which can be continued. */
    private Future<Void> write(UploadFolder folder, String key, HttpServerRequest request, AsyncFile file) {
        file.setWriteQueueMaxSize(2);
        var settled = new AtomicReference<Future<Void>>(Future.succeededFuture());
        long timer = vertx.setPeriodic(
                SETTLE_MILLIS, _ -> settled.updateAndGet(last -> last.isComplete() ? settle(folder, key) : last));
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
    private Future<Void> settle(UploadFolder folder, String key) {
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
        if (error instanceof StoreException failure) {
            return Fault.outside(
                            "storage-away",
                            "The upload cannot be stored. " + failure.getMessage()
                                    + " The data received so far is kept.")
                    .exception();
        }
        for (Throwable e = error; e != null; e = e.getCause()) {
            String message = String.valueOf(e.getMessage()).toLowerCase(Locale.ROOT);
            if (e instanceof IOException && (message.contains("no space left") || message.contains("quota"))) {
                return UploadFolder.full(0).exception();
            }
        }
        return error;
    }

    /** Where the finished uploads are. */
    public OriginalStore originals() {
        return originals;
    }

    /** Verifies uploaded files, makes them durable in the store of originals, and then starts their import. */
    public <T> Future<T> complete(Owner account, List<UploadedFile> sent, Function<List<InputPath>, Future<T>> start) {
        UploadFolder folder = folder(account);
        return exclusively(
                sent.stream().map(one -> folder.part(one.key())).distinct().toList(),
                Optional.empty(),
                () -> completion.complete(folder, sent, start).recover(error -> Future.failedFuture(toFault(error))));
    }

    /** Forgets the uploads whose files were deleted with their imports. */
    public Future<Void> forgetDeleted(Owner account) {
        return blocking(() -> {
                    folder(account).forgetDeleted();
                    quotaOf(account).discardCount();
                    return account;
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
    public <T> Future<T> handOver(Owner account, String id, Mover<T> mover) {
        UploadFolder folder = folder(account);
        return exclusively(
                List.of(folder.part(id)),
                Optional.empty(),
                () -> blocking(() -> {
                    ArrivedFile arrived = folder.unclaimed(id);
                    T moved = mover.move(arrived.path(), arrived.name());
                    folder.delete(id);
                    return moved;
                }));
    }

    private <T> Future<T> exclusively(List<Path> parts, Optional<HttpServerRequest> sender, Supplier<Future<T>> work) {
        for (int i = 0; i < parts.size(); i++) {
            @Nullable Work other = busy.putIfAbsent(parts.get(i), new Work(sender));
            if (other != null) {
                parts.subList(0, i).forEach(busy::remove);
                other.sender().ifPresent(this::endIfSilent);
                return Future.failedFuture(Fault.user(
                                "upload-busy",
                                "Another request is uploading this file. Wait a few seconds, then check its offset.")
                        .exception());
            }
        }
        return work.get().andThen(done -> parts.forEach(busy::remove));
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
