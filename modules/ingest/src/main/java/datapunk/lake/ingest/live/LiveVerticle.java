package datapunk.lake.ingest.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.Recovered;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.family.FamilyApi;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.TailApi;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers the calls of {@link LiveApi}. */
public final class LiveVerticle extends VerticleBase {
    private static final long GATEWAYS_MILLIS = 3_000;
    /** How long the friends in replies are cached. */
    public static final long FRIENDS_MILLIS = 2_000;

    private static final long FIRST_REREAD_MILLIS = 10_000;
    private static final long REREAD_MILLIS = 3_600_000;

    private final Bus bus;
    private final Supplier<MessageStages> stages;

    /** Answers on this bus. @param stages makes those of one thread */
    public LiveVerticle(Bus bus, Supplier<MessageStages> stages) {
        this.bus = bus;
        this.stages = stages;
    }

    @Override
    public Future<?> start() {
        var gateways = new Gateways(bus);
        var friends = new Friends(bus);
        var receiver = new Receiver(
                vertx, gateways, friends, new GroupCommit(group -> bus.ask(TailApi.APPEND, group)), stages);
        var quarantine = new QuarantineReader(bus, receiver);
        bus.answer(LiveApi.RECEIVE, receiver::receive);
        bus.answer(LiveApi.PREVIEW, asked -> vertx.executeBlocking(() -> Previews.of(asked, Clock.systemUTC()), false));
        bus.answer(
                LiveApi.REREAD,
                asked -> quarantine
                        .reread(asked.owner(), Optional.of(asked.device()))
                        .map(Recovered::new));
        bus.subscribe(DeviceApi.CHANGED, changed -> {
            gateways.forget();
            friends.forget();
            quarantine.reread(changed.owner(), Optional.empty());
        });
        bus.subscribe(FamilyApi.CHANGED, _ -> friends.forget());
        vertx.setPeriodic(GATEWAYS_MILLIS, _ -> gateways.forget());
        vertx.setPeriodic(FRIENDS_MILLIS, _ -> friends.forget());
        vertx.setPeriodic(
                FIRST_REREAD_MILLIS,
                REREAD_MILLIS,
                _ -> bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts())
                        .onSuccess(all -> all.accounts()
                                .forEach(account -> quarantine.reread(account.owner(), Optional.empty()))));
        return Future.succeededFuture();
    }
}
