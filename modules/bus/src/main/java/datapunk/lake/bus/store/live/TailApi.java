package datapunk.lake.bus.store.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Topic;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Calls and topics of {@code store} about the tail: what devices have sent and is not in day blocks yet. */
public final class TailApi {
    /** Commits deliveries, all or none. For {@code ingest} alone. Fault {@code idempotency-key-reused}. */
    public static final Call<AppendTail, TailAppended> APPEND = new Call<>("store.tail.append", Duration.ofSeconds(10));

    /** Answered when all that any process had committed to the tail is in day blocks, and published as changed. */
    public static final Call<FoldTail, Done> FOLD = new Call<>("store.tail.fold", Duration.ofMinutes(2));

    /** Folds, and takes all deleted times and some kinds out of what cannot be folded. */
    public static final Call<ClearHeld, Done> CLEAR_HELD = new Call<>("store.tail.clear", Duration.ofMinutes(2));

    /** The next few messages in quarantine. For {@code ingest} alone. */
    public static final Call<ReadRejected, KeptMessages> READ_REJECTED =
            new Call<>("store.messages.read", Duration.ofSeconds(30));

    /** This process has committed to the tail. It is published before anybody gets an acknowledgement. */
    public static final Topic<TailGrew> GREW = new Topic<>("store.tail.grew");

    /** Commits of this process have left the tail, and their changes are published. */
    public static final Topic<TailFolded> FOLDED = new Topic<>("store.tail.folded");

    private TailApi() {}

    /** Asks for {@link #FOLD} before a read. The tail of a fenced account cannot be folded, and the read goes on without it. */
    public static Future<Done> foldUnlessFenced(Bus bus, Owner owner) {
        return bus.ask(FOLD, new FoldTail(owner))
                .recover(error ->
                        AccountApi.isMoving(error) ? Future.succeededFuture(Done.DONE) : Future.failedFuture(error));
    }

    /** Hashes of an idempotency key with its device, and of the message that came with it. */
    public record Idempotency(UUID key, UUID content) {}

    /** Asks to commit deliveries. @param once if given, nothing is committed when the key is known */
    public record AppendTail(Owner owner, List<Delivery> deliveries, Optional<Idempotency> once) implements BusMessage {
        public AppendTail {
            deliveries = List.copyOf(deliveries);
        }
    }

    /** Deliveries are committed. @param removed devices that are no more, whose messages must not be acknowledged */
    public record TailAppended(boolean replayed, Set<String> removed) implements BusMessage {
        public TailAppended {
            removed = Set.copyOf(removed);
        }
    }

    /** Asks to fold now. */
    public record FoldTail(Owner owner) implements BusMessage {}

    /** Asks to clear what is held in the tail. @param kinds those that go, whatever their time */
    public record ClearHeld(Owner owner, Set<ObservationKind> kinds) implements BusMessage {
        public ClearHeld {
            kinds = Set.copyOf(kinds);
        }
    }

    /** A commit to the tail. @param number grows within a process @param coming what its fold may change */
    public record TailGrew(long number, Instant at, Change coming) implements BusMessage {}

    /** The commits of an account are folded, up to this {@link TailGrew#number}. */
    public record TailFolded(Owner owner, long number) implements BusMessage {}

    /** Asks for messages in quarantine. @param device only of this one @param before only with a lower number */
    public record ReadRejected(Owner owner, Optional<String> device, long before) implements BusMessage {}

    /** A message in quarantine. @param day of its journal */
    public record KeptMessage(long number, Device device, LocalDate day, Delivery.RejectedMessage rejected) {}

    /** Messages by falling number; none at the end. */
    public record KeptMessages(List<KeptMessage> messages) implements BusMessage {
        public KeptMessages {
            messages = List.copyOf(messages);
        }
    }
}
