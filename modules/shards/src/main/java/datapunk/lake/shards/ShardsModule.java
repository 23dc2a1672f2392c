package datapunk.lake.shards;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.edge.outbound.ShardConnections;
import datapunk.lake.shards.directory.DirectoryVerticle;
import datapunk.lake.shards.move.MoveVerticle;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.peer.PeerVerticle;
import datapunk.lake.shards.peer.ShardChecks;
import datapunk.lake.shards.state.StateStore;
import datapunk.lake.shards.step.LocalStorage;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.net.TrustOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Makes a lake one of several shards. A standalone lake only polls one row, and contacts nothing. */
public final class ShardsModule implements LakeModule {
    private final Vertx vertx;
    private final Bus bus;
    private final Optional<TrustOptions> trust;
    private final String version;
    private final LocalStorage storage;
    private final List<String> deployments = new CopyOnWriteArrayList<>();

    /**
     * The module on this bus.
     *
     * @param trust the certificate authorities for other shards; empty for those that Java trusts
     * @param version of the program, as shown to people
     */
    public ShardsModule(Vertx vertx, Bus bus, Optional<TrustOptions> trust, String version, LocalStorage storage) {
        this.storage = storage;
        this.vertx = vertx;
        this.bus = bus;
        this.trust = trust;
        this.version = version;
    }

    @Override
    public String name() {
        return "shards";
    }

    @Override
    public Future<?> start() {
        var states = new StateStore(bus);
        var client = new PeerClient(new ShardConnections(vertx, trust));
        var checks = new ShardChecks(bus, states, client, version);
        var virtualThreads = new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD);
        var peers = new PeerVerticle(bus, states, client, checks);
        return bus.startup()
                .retry(states::refresh)
                .compose(_ -> vertx.deployVerticle(peers))
                .onSuccess(deployments::add)
                .compose(_ ->
                        vertx.deployVerticle(new MoveVerticle(bus, states, client, storage, peers::setAccountProblems)))
                .onSuccess(deployments::add)
                .compose(_ -> vertx.deployVerticle(new DirectoryVerticle(bus, states, client, checks), virtualThreads))
                .onSuccess(deployments::add);
    }

    @Override
    public Future<?> stop() {
        return Future.join(deployments.stream().map(vertx::undeploy).toList());
    }
}
