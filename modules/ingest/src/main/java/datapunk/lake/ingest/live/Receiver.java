package datapunk.lake.ingest.live;

import datapunk.lake.bus.ingest.LiveApi.Receipt;
import datapunk.lake.bus.ingest.LiveApi.Receive;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.live.Delivery.RejectedMessage;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.TailApi.AppendTail;
import datapunk.lake.bus.store.live.TailApi.Idempotency;
import datapunk.lake.bus.store.live.TailApi.KeptMessage;
import datapunk.lake.model.live.Message;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;

/** Reads messages and commits them. For one event loop; large messages are read on a worker, one after the other. */
final class Receiver {
    /** Bytes that are read within about a millisecond. */
    private static final int SMALL = 64 * 1024;

    private final Vertx vertx;
    private final Gateways gateways;
    private final Friends friends;
    private final GroupCommit commits;
    private final MessageStages onLoop;
    private final MessageStages onWorker;
    private final ZoneId zone = ZoneId.systemDefault();
    private final Turns large = new Turns(System::nanoTime);

    Receiver(Vertx vertx, Gateways gateways, Friends friends, GroupCommit commits, Supplier<MessageStages> stages) {
        this.vertx = vertx;
        this.gateways = gateways;
        this.friends = friends;
        this.commits = commits;
        this.onLoop = stages.get();
        this.onWorker = stages.get();
    }

    /** Commits a message that has just come. */
    Future<Receipt> receive(Receive asked) {
        Device device = asked.device();
        Message message = asked.message();
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(message.received()), zone);
        Optional<Idempotency> once = asked.idempotencyKey()
                .map(key -> new Idempotency(
                        UUID.nameUUIDFromBytes((device.id() + "/" + key).getBytes(StandardCharsets.UTF_8)),
                        content(message)));
        return stage(new MessageStages.Incoming(device, message, day, Optional.empty()))
                .compose(staged -> onLoop.persist(
                                staged, () -> commits.commit(new AppendTail(device.owner(), staged.deliveries(), once)))
                        .compose(replayed -> friends.reply(device, message, staged.understood())
                                .map(reply -> new Receipt(reply, staged.elements(), staged.rejects(), replayed))));
    }

    /** A hash of what a message states, which some apps put into the query. */
    private static UUID content(Message message) {
        String stated = UUID.nameUUIDFromBytes(message.body()) + " " + new TreeMap<>(message.parameters());
        return UUID.nameUUIDFromBytes(stated.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a message of the quarantine again. @return whether it is understood better now, and was committed */
    Future<Boolean> reread(KeptMessage kept) {
        RejectedMessage before = kept.rejected();
        return stage(new MessageStages.Incoming(kept.device(), before.message(), kept.day(), Optional.of(kept)))
                .compose(staged -> {
                    boolean states = staged.deliveries().stream()
                            .anyMatch(delivery -> !delivery.observations().isEmpty());
                    return states && !reasons(staged.rejects()).equals(reasons(before.rejects()))
                            ? commits.commit(new AppendTail(
                                            kept.device().owner(), staged.deliveries(), Optional.empty()))
                                    .map(true)
                            : Future.succeededFuture(false);
                });
    }

    private static List<String> reasons(List<RejectedRecord> rejects) {
        return rejects.stream().map(RejectedRecord::reason).toList();
    }

    private Future<MessageStages.Staged> stage(MessageStages.Incoming incoming) {
        if (incoming.message().body().length <= SMALL) {
            try {
                MessageStages.Read read = onLoop.read(incoming, new Patience()::spend);
                return behind(read).map(devices -> onLoop.stage(read, devices));
            } catch (Patience.ExhaustedException _) {
                return stageOnWorker(incoming);
            }
        }
        return stageOnWorker(incoming);
    }

    private Future<MessageStages.Staged> stageOnWorker(MessageStages.Incoming incoming) {
        return large.take(() -> vertx.executeBlocking(() -> onWorker.read(incoming, () -> {}))
                .compose(read ->
                        behind(read).compose(devices -> vertx.executeBlocking(() -> onWorker.stage(read, devices)))));
    }

    private Future<Map<String, Device>> behind(MessageStages.Read read) {
        return gateways.behind(
                read.incoming().device(),
                read.records().bySender().keySet(),
                read.understood().names());
    }
}
