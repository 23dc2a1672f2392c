package datapunk.lake.ingest;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.ingest.enrich.EnrichVerticle;
import datapunk.lake.ingest.enrich.Enricher;
import datapunk.lake.ingest.gather.BatchGatherer;
import datapunk.lake.ingest.gather.GatherVerticle;
import datapunk.lake.ingest.job.ImportContext;
import datapunk.lake.ingest.job.ImportJobs;
import datapunk.lake.ingest.job.ImportResumer;
import datapunk.lake.ingest.job.Lull;
import datapunk.lake.ingest.live.LiveVerticle;
import datapunk.lake.ingest.live.MessageStages;
import datapunk.lake.ingest.originals.OriginalsMover;
import datapunk.lake.ingest.pipeline.Pipeline;
import datapunk.lake.ingest.pipeline.RecordStages;
import datapunk.lake.ingest.pipeline.StageMetrics;
import datapunk.lake.ingest.reread.CorrectionVerticle;
import datapunk.lake.ingest.reread.RereadableFinder;
import datapunk.lake.ingest.rewrite.RewriteVerticle;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.ingest.source.WalkFunction;
import datapunk.lake.ingest.statement.StatementVerticle;
import datapunk.lake.ingest.transform.SecretFilter;
import datapunk.lake.ingest.transform.TransformVerticle;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.ingest.validate.ValidateVerticle;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.ingest.watch.FolderVerticle;
import datapunk.lake.model.Locality;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.originals.FileStores;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The module ingest: everything between a file or a message and its committed observations. */
public final class IngestModule implements LakeModule {
    /** Most imports of one account that run at the same time. Another account may add one. */
    private static final int PARALLEL_IMPORTS = 2;
    /** Capacity of the locality cache in level-16 cells, as a power of two. */
    private static final int CELL_CACHE_BITS = 17;

    /** The same for the small files of one import. */
    private static final int SMALL_CELL_CACHE_BITS = 14;

    private static final long REPORT_MILLIS = 3_000;
    /** How often each process asks which folders are to be watched. Those of a disabled account must stop in 10 s. */
    private static final Duration FOLDERS_INTERVAL = Duration.ofSeconds(5);

    private final Vertx vertx;
    private final Bus bus;
    private final IngestConfig config;
    private final WalkFunction walkFunction;
    private final Supplier<LongFunction<Locality>> gazetteer;
    private final OriginalsMover mover;
    private final StageMetrics metrics = new StageMetrics();
    private final StageMetrics liveMetrics = new StageMetrics();
    private final List<String> deployments = new ArrayList<>();
    private long reportTimer = -1;

    /**
     * A module with all readers and the bundled gazetteer.
     *
     * @param temporaryFiles folder for temporary files, which must be private and may be missing
     * @param freeBytes what is free on the disk of the database, {@link Long#MAX_VALUE} when unknown; must not block
     */
    public IngestModule(Vertx vertx, Bus bus, Path temporaryFiles, LongSupplier freeBytes) {
        this(vertx, bus, FileStores.temporary(temporaryFiles), freeBytes, new Settings(true, true, true));
    }

    /**
     * What the user has set.
     *
     * @param maskSecrets false to store passwords, tokens and card numbers as they are
     * @param keepOriginals whether the files of watched folders are copied by default
     * @param corrects whether this process corrects earlier imports by itself; not one that runs for a single command
     */
    public record Settings(boolean maskSecrets, boolean keepOriginals, boolean corrects) {}

    /** The same with uploads and buckets. */
    public IngestModule(Vertx vertx, Bus bus, FileStores stores, LongSupplier freeBytes, Settings settings) {
        this(vertx, bus, IngestConfig.standard(stores, freeBytes, settings));
    }

    /** A module with other limits and intervals, for tests. */
    IngestModule(Vertx vertx, Bus bus, IngestConfig config) {
        this(
                vertx,
                bus,
                config,
                WalkFunction.of(config.readers(), config.stores().temporary()),
                () -> Gazetteer.load()::localityOfCell);
    }

    /** A module with its own way to read files and its own gazetteer, for tests. */
    IngestModule(
            Vertx vertx,
            Bus bus,
            IngestConfig config,
            WalkFunction walkFunction,
            Supplier<LongFunction<Locality>> gazetteer) {
        this.vertx = vertx;
        this.bus = bus;
        this.config = config;
        this.walkFunction = walkFunction;
        this.gazetteer = gazetteer;
        this.mover = new OriginalsMover(bus, config.stores().originals());
    }

    @Override
    public String name() {
        return "ingest";
    }

    @Override
    public Future<?> start() {
        return vertx.executeBlocking(
                        () -> {
                            Scratch.deleteAbandoned(config.stores().temporary());
                            mover.start();
                            return gazetteer.get();
                        },
                        false)
                .compose(localityOfCell -> deploy(Objects.requireNonNull(localityOfCell)));
    }

    /** Deploys the stages from last to first, so that each finds the next one ready. */
    private Future<?> deploy(LongFunction<Locality> localityOfCell) {
        var validator = new Validator(config.clock());
        var source = new InputSource(config.stores());
        var context = new ImportContext(
                bus,
                new Pipeline(
                        bus,
                        metrics,
                        liveMetrics,
                        () -> new RecordStages.Workers(
                                validator,
                                new Transformer(config.maskSecrets()),
                                new Enricher(localityOfCell, SMALL_CELL_CACHE_BITS))),
                walkFunction,
                config.readers(),
                config.maskSecrets(),
                validator,
                config.limits(),
                config.retryPolicy(),
                source,
                config.freeBytes(),
                new Lull(System::nanoTime));
        var jobs = new ImportJobs(context, PARALLEL_IMPORTS);
        var resumer = new ImportResumer(context, jobs, config.pollInterval());
        var rereadable =
                new RereadableFinder(bus, config.readers(), SecretFilter.version(config.maskSecrets()), source);
        var corrections = new CorrectionVerticle(bus, rereadable, jobs, config.pollInterval(), config.corrects());
        return deploy(new GatherVerticle(bus, new BatchGatherer()))
                .compose(_ -> deploy(new EnrichVerticle(bus, new Enricher(localityOfCell, CELL_CACHE_BITS))))
                .compose(_ -> deploy(new TransformVerticle(bus, new Transformer(config.maskSecrets()))))
                .compose(_ -> deploy(new SecretVerticle(bus, config.maskSecrets())))
                .compose(_ -> deploy(new ValidateVerticle(bus, validator)))
                .compose(_ -> deploy(new ImportVerticle(
                        bus, jobs, resumer, corrections, config.stores().buckets())))
                .compose(_ -> deploy(corrections))
                .compose(_ -> deploy(new RewriteVerticle(context, resumer::cleanOriginals)))
                .compose(_ -> deploy(new StatementVerticle(bus, source, walkFunction)))
                .compose(_ -> deploy(new FolderVerticle(
                        bus, config.readers(), config.stores(), FOLDERS_INTERVAL, config.keepOriginals())))
                .compose(_ -> deploy(new LiveVerticle(
                        bus,
                        () -> new MessageStages(config.clock(), localityOfCell, liveMetrics, config.maskSecrets()))))
                .onSuccess(_ -> reportTimer = vertx.setPeriodic(1, REPORT_MILLIS, _ -> report(jobs, corrections)));
    }

    private Future<String> deploy(Deployable verticle) {
        return vertx.deployVerticle(verticle).onSuccess(deployments::add);
    }

    @Override
    public Future<?> stop() {
        vertx.cancelTimer(reportTimer);
        mover.close();
        Future<?> stopped = Future.succeededFuture();
        for (String deployment : deployments.reversed()) {
            stopped = stopped.eventually(() -> vertx.undeploy(deployment));
        }
        deployments.clear();
        return stopped;
    }

    private void report(ImportJobs jobs, CorrectionVerticle corrections) {
        Optional<String> problem = jobs.waitingFor()
                .map(what -> "An import is waiting: " + what + ". It will resume automatically.")
                .or(() -> mover.problem().map(why -> "Uploaded files cannot be stored. " + why))
                .or(corrections::findProblem);
        int remaining = mover.remaining();
        int outdated = corrections.countRemaining();
        String ready = "Ready to import."
                + (outdated == 0 ? "" : " Earlier imports still to re-read: " + outdated + ".")
                + (remaining == 0 ? "" : " Uploaded files still to move to lake.originals.url: " + remaining + ".");
        bus.ask(
                MonitorApi.REPORT,
                new Report(
                        "ingest",
                        problem.isEmpty() ? Status.UP : Status.DEGRADED,
                        problem.orElse(ready),
                        StageMetrics.measures(metrics, liveMetrics)));
    }
}
