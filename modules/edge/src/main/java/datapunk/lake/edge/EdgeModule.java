package datapunk.lake.edge;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import io.github.bucket4j.TimeMeter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/** The certificate and the rate limits of one process, for all of its listeners. Both work before the start too. */
public final class EdgeModule implements LakeModule {
    private final Vertx vertx;
    private final Optional<Certificate> certificate;
    private final boolean hasOwnCertificate;
    private final RateLimits limits;
    private final EdgeVerticle verticle;
    private volatile Optional<String> deployment = Optional.empty();

    /** Reads the certificate. @param redisUrl through which processes share their limits */
    public EdgeModule(Vertx vertx, Bus bus, EdgeConfig config, Optional<String> redisUrl) {
        this.vertx = vertx;
        this.certificate = config.tls().map(Certificate::new);
        this.hasOwnCertificate = config.hasOwnCertificate();
        this.limits = new RateLimits(vertx, config.limits(), TimeMeter.SYSTEM_NANOTIME);
        this.verticle = new EdgeVerticle(bus, certificate, limits, redisUrl);
    }

    /** The certificate, if the lake has one. */
    public Optional<Certificate> certificate() {
        return certificate;
    }

    /** Whether the lake has made the certificate, so that phones, which do not trust it, need plain HTTP too. */
    public boolean hasOwnCertificate() {
        return hasOwnCertificate;
    }

    /** The rate limits. */
    public RateLimits limits() {
        return limits;
    }

    @Override
    public String name() {
        return "edge";
    }

    @Override
    public Future<?> start() {
        return vertx.deployVerticle(verticle).onSuccess(id -> deployment = Optional.of(id));
    }

    @Override
    public Future<?> stop() {
        return deployment.map(vertx::undeploy).orElseGet(Future::succeededFuture);
    }
}
