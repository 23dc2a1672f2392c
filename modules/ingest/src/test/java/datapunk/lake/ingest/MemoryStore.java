package datapunk.lake.ingest;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.store.StoreWriteApi.CloseImport;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.UnfinishedImports;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.removal.MarkApi;
import datapunk.lake.bus.store.repair.RepairApi;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

/** A store in memory that answers the calls of ingest as the real one does. */
final class MemoryStore {
    final List<Append> appends = new ArrayList<>();
    final Map<UUID, OpenImport> open = new LinkedHashMap<>();
    final List<CloseImport> closed = new ArrayList<>();
    final List<OpenFile> lines = new ArrayList<>();
    final Map<UUID, Long> checkpoints = new LinkedHashMap<>();
    final Map<UUID, Long> completeFiles = new LinkedHashMap<>();
    final Queue<Fault> faults = new ConcurrentLinkedQueue<>();
    Supplier<Future<Void>> gate = Future::succeededFuture;
    /** Holds the end of an import. */
    Supplier<Future<Void>> closeGate = Future::succeededFuture;

    /** Holds a list of unfinished imports after it was read. */
    Function<UnfinishedImports, Future<UnfinishedImports>> listGate = Future::succeededFuture;

    int indexUpdates;
    final AtomicInteger ledgerReads = new AtomicInteger();

    void answer(Bus bus) {
        bus.answer(RereadApi.LIST_STATEMENTS, _ -> Future.succeededFuture(new RereadApi.StatementReadings(List.of())));
        bus.answer(
                RepairApi.READ_BACKLOG,
                _ -> Future.succeededFuture(new RepairApi.Backlog(false, false, false, false, Optional.empty())));
        bus.answer(RereadApi.FIND_FOLDER, folder -> Future.succeededFuture(new RereadApi.FolderId(folder.id())));
        bus.answer(StoreWriteApi.OPEN_IMPORT, o -> {
            open.put(o.id(), o);
            return Future.succeededFuture(o);
        });
        bus.answer(
                StoreWriteApi.LIST_UNFINISHED,
                _ -> listGate.apply(new UnfinishedImports(
                        open.values().stream()
                                .map(o -> new StoreWriteApi.UnfinishedImport(
                                        o, 1, true, false, false, 0, Optional.empty()))
                                .toList(),
                        List.of())));
        bus.answer(
                StoreWriteApi.CLAIM_IMPORT,
                h -> Future.succeededFuture(new StoreWriteApi.ImportClaim(open.containsKey(h.id()) ? 1 : 0, 1)));
        bus.answer(
                StoreWriteApi.CANCEL_IMPORT,
                _ -> Future.failedFuture(Fault.user("import-not-running", "That import is not running.")
                        .exception()));
        bus.answer(StoreWriteApi.OPEN_FILE, this::open);
        bus.answer(MarkApi.FINISH, _ -> Future.succeededFuture(Done.DONE));
        bus.answer(MarkApi.SUMMARY, _ -> Future.succeededFuture(new MarkApi.Summary(false, false, Set.of())));
        bus.answer(StoreWriteApi.APPEND, a -> gate.get().compose(_ -> append(a)));
        bus.answer(StoreWriteApi.REST, _ -> Future.succeededFuture(new StoreWriteApi.Rested(false)));
        bus.answer(StoreWriteApi.UPDATE_INDEX, _ -> {
            indexUpdates++;
            return done();
        });
        bus.answer(
                StoreWriteApi.CLOSE_IMPORT,
                c -> closeGate.get().map(_ -> {
                    open.remove(c.id());
                    closed.add(c);
                    return new Ledger(
                            c.id(),
                            c.status(),
                            false,
                            0,
                            Optional.of(1L),
                            c.message(),
                            Optional.empty(),
                            Set.of(),
                            Map.of(),
                            Map.of(),
                            List.of(),
                            List.of(),
                            Optional.empty(),
                            Optional.empty(),
                            false);
                }));
        bus.answer(
                OriginalsApi.LIST_RELEASED, _ -> Future.succeededFuture(new OriginalsApi.ReleasedOriginals(List.of())));
        bus.answer(StoreWriteApi.UNDO, _ -> Future.succeededFuture(new StoreWriteApi.Undone(appends.size())));
        bus.answer(StoreApi.READ_IMPORT, _ -> {
            ledgerReads.incrementAndGet();
            return Future.failedFuture(Fault.missing("import-unknown", "No.").exception());
        });
    }

    private static Future<Done> done() {
        return Future.succeededFuture(Done.DONE);
    }

    private Future<FileState> open(OpenFile file) {
        lines.add(file);
        boolean known = completeFiles.containsKey(file.file());
        return Future.succeededFuture(new FileState(checkpoints.getOrDefault(file.file(), 0L), known, false));
    }

    private Future<Appended> append(Append a) {
        Fault fault = faults.poll();
        if (fault != null) {
            return Future.failedFuture(fault.exception());
        }
        long checkpoint = checkpoints.getOrDefault(a.file(), 0L);
        if (a.from() != checkpoint) {
            return Future.failedFuture(Fault.user("checkpoint-missed", a.from() + " is not " + checkpoint)
                    .exception());
        }
        appends.add(a);
        checkpoints.put(a.file(), a.to());
        if (a.end().isPresent() && a.end().get().status() == Ledger.Status.DONE) {
            completeFiles.put(a.file(), a.to());
        }
        long n = a.to() - a.from();
        return Future.succeededFuture(new Appended(
                new Ledger.Counts(n, n - a.rejects().size(), 0, 0, a.rejects().size()), Optional.empty()));
    }
}
