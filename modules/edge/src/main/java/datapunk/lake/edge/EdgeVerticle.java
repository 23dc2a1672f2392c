package datapunk.lake.edge;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.idle.AdaptiveTimer;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Shares the limits, looks for a renewed certificate, and reports on both. */
final class EdgeVerticle extends VerticleBase {
    private static final long REPORT_MILLIS = 5_000;
    private static final long SHARE_MILLIS = 250;
    private static final long IDLE_SHARE_MILLIS = 1_000;

    private final Bus bus;
    private final Optional<Certificate> certificate;
    private final RateLimits limits;
    private final Optional<String> redisUrl;
    private Optional<RedisBuckets> redis = Optional.empty();

    EdgeVerticle(Bus bus, Optional<Certificate> certificate, RateLimits limits, Optional<String> redisUrl) {
        this.bus = bus;
        this.certificate = certificate;
        this.limits = limits;
        this.redisUrl = redisUrl;
    }

    @Override
    public Future<?> start() {
        redis = redisUrl.map(url -> new RedisBuckets(vertx, url, limits, this::lakeId));
        redis.ifPresent(buckets ->
                new AdaptiveTimer(vertx, SHARE_MILLIS, IDLE_SHARE_MILLIS, buckets::isBusy).start(buckets::share));
        certificate.ifPresent(own -> vertx.setPeriodic(1, REPORT_MILLIS, _ -> refresh(own)));
        vertx.setPeriodic(1, REPORT_MILLIS, _ -> reportLimits());
        return Future.succeededFuture();
    }

    private Future<UUID> lakeId() {
        return bus.ask(StoreApi.CATCH_UP, new StoreApi.CatchUp(Map.of())).map(StoreApi.CaughtUp::lake);
    }

    private void refresh(Certificate own) {
        vertx.executeBlocking(() -> {
                    own.refresh();
                    return own.report(Instant.now());
                })
                .onSuccess(report -> bus.ask(MonitorApi.REPORT, report));
    }

    private void reportLimits() {
        boolean shared = redis.filter(buckets -> !buckets.isAway()).isPresent();
        var metrics = new ArrayList<>(List.of(Metric.of("lake_limit_shared", shared ? 1 : 0)));
        limits.buckets().forEach(buckets -> metrics.addAll(buckets.metrics()));
        String detail = shared ? "Rate limits are shared by all processes." : "Rate limits apply to this process only.";
        bus.ask(MonitorApi.REPORT, new Report("limits", Status.UP, detail, metrics));
    }

    @Override
    public Future<?> stop() {
        redis.ifPresent(RedisBuckets::close);
        return Future.succeededFuture();
    }
}
