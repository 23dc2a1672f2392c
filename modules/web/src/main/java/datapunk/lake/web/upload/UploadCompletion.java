package datapunk.lake.web.upload;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.originals.OriginalsApi.Originals;
import datapunk.lake.web.upload.UploadFolder.VerifiedFile;
import datapunk.lake.web.upload.Uploads.UploadedFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Takes complete uploads to their import. They are held meanwhile, so that no undo on any host deletes them. */
final class UploadCompletion {
    private static final int PARALLEL_FILES = 4;
    /** A deletion of the same file normally ends within these retries. */
    private static final int HOLD_RETRIES = 10;

    private static final long RETRY_MILLIS = 200;

    private final Vertx vertx;
    private final Bus bus;
    private final WorkerExecutor hashing;
    private final WorkerExecutor storing;

    UploadCompletion(Vertx vertx, Bus bus, WorkerExecutor hashing) {
        this.vertx = vertx;
        this.bus = bus;
        this.hashing = hashing;
        this.storing = vertx.createSharedWorkerExecutor("lake-storing", PARALLEL_FILES, 1, TimeUnit.DAYS);
    }

    /** Stores the files, and passes them to {@code start} in the order given. */
    <T> Future<T> complete(UploadFolder folder, List<UploadedFile> sent, Function<List<InputPath>, Future<T>> start) {
        return verify(folder, sent).compose(files -> {
            var held = new Originals(files.stream().map(VerifiedFile::original).collect(Collectors.toSet()));
            return hold(held, HOLD_RETRIES)
                    .compose(_ ->
                            store(folder, files).compose(start).onFailure(_ -> bus.ask(OriginalsApi.END_HOLD, held)));
        });
    }

    private Future<List<VerifiedFile>> verify(UploadFolder folder, List<UploadedFile> sent) {
        return hashing.executeBlocking(
                        () -> {
                            List<VerifiedFile> files = new ArrayList<>();
                            for (UploadedFile one : sent) {
                                files.add(folder.verify(one.key(), one.name(), one.bytes()));
                            }
                            return files;
                        },
                        false)
                .map(Objects::requireNonNull);
    }

    private Future<Done> hold(Originals held, int retries) {
        return bus.ask(OriginalsApi.HOLD, held)
                .recover(error -> retries > 0
                                && error instanceof FaultException refused
                                && refused.fault().code().equals("upload-busy")
                        ? vertx.timer(RETRY_MILLIS).compose(_ -> hold(held, retries - 1))
                        : Future.failedFuture(error));
    }

    private Future<List<InputPath>> store(UploadFolder folder, List<VerifiedFile> files) {
        var failure = new AtomicReference<IOException>();
        Map<String, Future<InputPath>> stored = new HashMap<>();
        for (VerifiedFile file : files) {
            stored.computeIfAbsent(
                    file.key(),
                    _ -> storing.executeBlocking(() -> store(folder, file, failure), false)
                            .map(Objects::requireNonNull));
        }
        return Future.join(List.copyOf(stored.values()))
                .map(_ -> files.stream()
                        .map(file -> {
                            InputPath one = Objects.requireNonNull(stored.get(file.key()))
                                    .result();
                            return new InputPath(one.path(), file.name(), true, one.bytes());
                        })
                        .toList());
    }

    /** Once the store has failed, the files that have not begun fail at once. */
    private static InputPath store(UploadFolder folder, VerifiedFile file, AtomicReference<IOException> failure)
            throws IOException {
        IOException earlier = failure.get();
        if (earlier != null) {
            throw earlier;
        }
        try {
            return folder.store(file);
        } catch (IOException e) {
            failure.set(e);
            throw e;
        }
    }
}
