package datapunk.lake.ingest.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.live.TailApi.FoldTail;
import datapunk.lake.bus.store.live.TailApi.ReadRejected;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the messages in quarantine again, one pass after the other. For one event loop. */
final class QuarantineReader {
    private final Bus bus;
    private final Receiver receiver;
    private final Map<ReadRejected, Future<Long>> waiting = new HashMap<>();
    private Future<?> last = Future.succeededFuture(Done.DONE);

    QuarantineReader(Bus bus, Receiver receiver) {
        this.bus = bus;
        this.receiver = receiver;
    }

    /** Reads those of an account, or of one of its devices. @return number of those that are understood better now */
    Future<Long> reread(Owner owner, Optional<String> device) {
        return waiting.computeIfAbsent(new ReadRejected(owner, device, Long.MAX_VALUE), first -> {
            Promise<Long> done = Promise.promise();
            last.transform(_ -> fold(owner))
                    .andThen(_ -> waiting.remove(first))
                    .onComplete(_ -> readFrom(first, 0, done), done::fail);
            last = done.future();
            return done.future();
        });
    }

    private void readFrom(ReadRejected page, long recovered, Promise<Long> done) {
        bus.ask(TailApi.READ_REJECTED, page)
                .compose(kept -> {
                    if (kept.messages().isEmpty()) {
                        return fold(page.owner()).onSuccess(_ -> done.complete(recovered));
                    }
                    List<Future<Boolean>> read =
                            kept.messages().stream().map(receiver::reread).toList();
                    var next = new ReadRejected(
                            page.owner(),
                            page.device(),
                            kept.messages().getLast().number());
                    return Future.join(read)
                            .map(Done.DONE)
                            .onSuccess(_ -> readFrom(
                                    next,
                                    recovered
                                            + read.stream()
                                                    .filter(Future::result)
                                                    .count(),
                                    done));
                })
                .onFailure(done::fail);
    }

    private Future<Done> fold(Owner owner) {
        return bus.ask(TailApi.FOLD, new FoldTail(owner));
    }
}
