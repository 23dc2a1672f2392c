package datapunk.lake.store.export;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.removal.files.KeptUploads;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.stream.Collectors;

/** Answers the calls of {@link ExportApi}. */
public final class ExportVerticle extends VerticleBase {
    private final Bus bus;
    private final QuestionHandler snapshots;
    private final WriteConnections connections;
    private final SqlThreads threads;

    /** Reads records from this pool, and the import reports through these connections. */
    public ExportVerticle(Bus bus, Pool pool, WriteConnections connections, SqlThreads threads) {
        this.connections = connections;
        this.threads = threads;
        this.bus = bus;
        this.snapshots = new QuestionHandler(pool, bus.results());
    }

    @Override
    public Future<?> start() {
        bus.answer(
                ExportApi.DESCRIBE,
                asked -> TailApi.foldUnlessFenced(bus, asked.owner())
                        .compose(_ -> snapshots.read(asked.owner(), snapshot -> describe(snapshot, asked.period()))));
        bus.answer(ExportApi.READ_RECORDS, asked -> snapshots.read(asked.owner(), snapshot -> read(snapshot, asked)));
        bus.answer(ExportApi.READ_EDITS, asked -> snapshots.read(asked.owner(), snapshot -> edits(snapshot, asked)));
        bus.answer(
                ExportApi.FIND_RELATED,
                asked -> threads.read(() -> connections.read(c -> new RelatedItems(c, asked).find())));
        bus.answer(
                ExportApi.LIST_UPLOADS,
                asked -> threads.read(() -> new ExportApi.UploadedFiles(
                        connections.read(c -> KeptUploads.list(c, asked.owner().shard())))));
        return Future.succeededFuture();
    }

    private static ExportApi.EditLines edits(LakeSnapshot snapshot, ExportApi.ReadEdits asked) {
        List<Row> rows = snapshot.rows(ExportVerticle.class, "edits", asked.after()).stream()
                .toList();
        return new ExportApi.EditLines(
                rows.stream().map(row -> row.getString(1)).toList(),
                rows.isEmpty() ? asked.after() : rows.getLast().getString(0));
    }

    private static ExportApi.Contents describe(LakeSnapshot snapshot, Period period) {
        var streams = snapshot.rows(ExportVerticle.class, "streams", period.firstDay(), period.endDay()).stream()
                .map(row -> new ExportApi.StreamSize(
                        row.getLong(0),
                        ObservationKind.of(row.getString(1)).orElseThrow(),
                        row.getString(2),
                        row.getLong(3)))
                .toList();
        var devices = snapshot.rows(ExportVerticle.class, "devices").stream()
                .collect(Collectors.toUnmodifiableMap(row -> row.getLong(0), row -> row.getString(1)));
        return new ExportApi.Contents(streams, devices);
    }

    private static ExportApi.Records read(LakeSnapshot snapshot, ExportApi.ReadRecords asked) {
        ObservationKind kind = asked.stream().kind();
        return new ExportApi.Records(
                kind == ObservationKind.FIX || kind.isMeasured()
                        ? new BlockPage(snapshot, asked).read()
                        : ItemPage.read(snapshot, asked));
    }
}
