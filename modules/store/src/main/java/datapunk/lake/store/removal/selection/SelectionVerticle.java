package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.bus.store.removal.SelectionApi.Contents;
import datapunk.lake.bus.store.removal.SelectionApi.Selection;
import datapunk.lake.bus.store.removal.SelectionApi.SourceFiles;
import datapunk.lake.bus.store.removal.SelectionApi.Status;
import datapunk.lake.bus.store.removal.SelectionApi.Target;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.bus.store.removal.deletion.DeletionReport;
import datapunk.lake.bus.store.removal.deletion.DeletionReport.AffectedFile;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.removal.EntryMarks;
import datapunk.lake.store.removal.RemovalVerticle.Writing;
import datapunk.lake.store.removal.expansion.Expansion;
import datapunk.lake.store.removal.expansion.Expansion.Reach;
import datapunk.lake.store.removal.expansion.Part;
import datapunk.lake.store.removal.files.AffectedFiles;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** Answers the calls of {@link SelectionApi}, and resumes the actions that a process has left unfinished. */
public final class SelectionVerticle extends VerticleBase {
    /** An action without progress for this long may have lost its process. */
    private static final Duration ABANDONED = Duration.ofSeconds(20);

    private final Bus bus;
    private final QuestionHandler snapshots;
    private final SelectionJobs jobs;

    /** Receives the batches of a selection, each with the items of its entries that are shown. */
    private interface BatchReader {
        void read(Connection connection, StoredSelection stored, SelectionBatch batch, Map<ItemId, List<ItemId>> shown)
                throws SQLException;
    }

    /** Finds the items of entries through this pool. */
    public SelectionVerticle(Bus bus, Pool pool, Writing writing) {
        this.bus = bus;
        this.snapshots = new QuestionHandler(pool, bus.results());
        this.jobs = new SelectionJobs(bus, snapshots, writing);
    }

    @Override
    public Future<?> start() {
        bus.answer(SelectionApi.CREATE, this::create);
        bus.answer(SelectionApi.READ, target -> read(target).map(StoredSelection::view));
        bus.answer(
                SelectionApi.LIST,
                asked -> jobs.read(connection -> SelectionRows.listUsed(connection, asked.owner()))
                        .map(SelectionApi.Selections::new));
        bus.answer(
                SelectionApi.START,
                asked -> jobs.write(connection -> new SelectionRows(connection, asked.target()).start(asked))
                        .onSuccess(_ -> jobs.run(asked.target())));
        bus.answer(
                SelectionApi.STOP,
                target -> jobs.write(connection -> {
                    var rows = new SelectionRows(connection, target);
                    return rows.end(rows.lock().run(), Status.STOPPED, "");
                }));
        bus.answer(SelectionApi.LIST_FILES, this::listFiles);
        bus.answer(SelectionApi.LIST_CONTENTS, this::listContents);
        bus.subscribe(AccountApi.UNFENCED, _ -> jobs.resume(Duration.ZERO));
        PollTimer.start(vertx, bus, ABANDONED.toMillis(), () -> jobs.resume(ABANDONED));
        jobs.resume(Duration.ZERO);
        return Future.succeededFuture();
    }

    /** Nobody knows the ID of the selection until its preview is complete. */
    private Future<Selection> create(SelectionApi.Create asked) {
        var target = new Target(asked.owner(), UUID.randomUUID());
        return jobs.write(connection -> {
                    var rows = new SelectionRows(connection, target);
                    rows.create(asked);
                    return new PreviewTally(rows.read(), asked.items());
                })
                .compose(tally -> readBatches(
                                target,
                                SelectionBatch::omitPhotos,
                                (connection, _, batch, shown) -> tally.add(
                                        connection, asked.owner().shard(), batch, batch.addMarkedEntries(shown)))
                        .compose(_ -> jobs.write(connection -> new SelectionRows(connection, target).complete(tally))));
    }

    private Future<StoredSelection> read(Target target) {
        return jobs.read(connection -> new SelectionRows(connection, target).read());
    }

    private Future<SourceFiles> listFiles(Target target) {
        int shard = target.owner().shard();
        Set<UUID> readings = new HashSet<>();
        return readBatches(target, UnaryOperator.identity(), (connection, stored, batch, shown) -> {
                    batch.listMarks().forEach(mark -> readings.addAll(mark.readings()));
                    var expansion = Expansion.of(
                            connection, shard, batch.addMarkedEntries(shown), Reach.of(stored.spared(), true));
                    readings.addAll(new EntryMarks(connection, shard)
                            .findReadings(expansion.getClaims().keySet()));
                })
                .compose(stored -> jobs.read(connection -> new SourceFiles(new AffectedFiles(connection, shard)
                        .list(readings).stream()
                                .filter(file -> !hasLostItsPhotos(file, stored))
                                .toList())));
    }

    /** The deleted photos of an uploaded folder are removed one by one. */
    private static boolean hasLostItsPhotos(AffectedFile file, StoredSelection stored) {
        return stored.view().action().equals(Optional.of(SelectionApi.Action.DELETE))
                && stored.view().status() == Status.DONE
                && stored.originals() != OriginalsPolicy.KEEP
                && file.action() == DeletionReport.Action.KEEP_FOLDER
                && file.contents().keySet().equals(Set.of(KindGroup.PHOTOS.code()));
    }

    /** An export also has the attachments that other items share, because it takes nothing away. */
    private Future<Contents> listContents(Target target) {
        Set<ObservationKind> kinds = EnumSet.noneOf(ObservationKind.class);
        Set<ItemId> items = new HashSet<>();
        Set<UUID> files = new HashSet<>();
        BatchReader reader = (connection, stored, _, shown) -> {
            var expansion = Expansion.of(connection, target.owner().shard(), shown, Reach.of(stored.spared(), true));
            BiConsumer<Part, Boolean> add = (part, isAttachment) -> {
                kinds.add(part.stream().kind());
                var _ = isAttachment ? files.add(part.id()) : items.add(part.publicId());
            };
            expansion
                    .getClaims()
                    .forEach((part, claim) -> add.accept(part, claim.role().isAttachment()));
            expansion.getKeptFiles().stream()
                    .map(Expansion.KeptFile::file)
                    .filter(file -> !stored.spared().contains(file.stream().kind(), file.publicId()))
                    .forEach(file -> add.accept(file, true));
        };
        return read(target)
                .map(StoredSelection::requireComplete)
                .compose(_ -> readBatches(target, UnaryOperator.identity(), reader))
                .map(_ -> new Contents(Set.copyOf(kinds), Set.copyOf(items), Set.copyOf(files)));
    }

    private Future<StoredSelection> readBatches(
            Target target, UnaryOperator<SelectionBatch> filter, BatchReader reader) {
        return read(target).compose(stored -> {
            int total = stored.members();
            Future<?> last = Future.succeededFuture();
            for (int position = 0; position < total; position += SelectionBatch.SIZE) {
                int after = position;
                last = last.compose(_ -> jobs.read(c -> new SelectionRows(c, target).readBatch(after, total)))
                        .map(filter)
                        .compose(batch -> snapshots
                                .read(target.owner(), snapshot -> batch.findShownEntries(snapshot, stored.zone()))
                                .compose(shown -> jobs.read(connection -> {
                                    reader.read(connection, stored, batch, shown);
                                    return true;
                                })));
            }
            return last.map(stored);
        });
    }
}
