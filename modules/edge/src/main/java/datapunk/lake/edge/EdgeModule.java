package datapunk.lake.edge;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.monitor.MonitorApi;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The certificate and the rate limits of one process, for all of its listeners. Both work before the start too. */
public final class EdgeModule implements LakeModule {
    private static final long REPORT_MILLIS = 5_000;

    private final Vertx vertx;
    private final Bus bus;
    private final Optional<Certificate> certificate;
    private final List<Long> timers = new ArrayList<>();

    /** Reads the certificate. @param redisUrl through which processes share their limits */
    public EdgeModule(Vertx vertx, Bus bus, EdgeConfig config, Optional<String> redisUrl) {
        this.vertx = vertx;
        this.bus = bus;
        this.certificate = config.tls().map(Certificate::new);
    }

    /** The certificate, if the lake has one. */
    public Optional<Certificate> certificate() {
        return certificate;
    }

    @Override
    public String name() {
        return "edge";
    }

    @Override
    public Future<?> start() {
        certificate.ifPresent(own -> timers.add(vertx.setPeriodic(1, REPORT_MILLIS, _ -> refresh(own))));
        return Future.succeededFuture();
    }

    private void refresh(Certificate own) {
        vertx.executeBlocking(() -> {
                    own.refresh();
                    return own.report(Instant.now());
                })
                .onSuccess(report -> bus.ask(MonitorApi.REPORT, report));
    }

    @Override
    public Future<?> stop() {
        timers.forEach(vertx::cancelTimer);
        return Future.succeededFuture();
    }
}
