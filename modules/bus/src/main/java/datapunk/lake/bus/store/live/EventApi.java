package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Topic;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/** The event log of {@code store}: the last that has happened in each account, whichever process committed it. */
public final class EventApi {
    /**
     * Every event, once and in order, in every process; one of another process within a second. Subscribe only while
     * somebody wants them: without subscribers the log is not read.
     */
    public static final Topic<Events> HAPPENED = new Topic<>("store.events.happened");

    /** The next few hundred events after an id. */
    public static final Call<ReadEvents, Events> READ = new Call<>("store.events.read", Duration.ofSeconds(10));

    private EventApi() {}

    /** Asks for events. @param after id of the last one that is known; empty to learn only where the log ends */
    public record ReadEvents(Owner owner, OptionalLong after) implements BusMessage {}

    /**
     * All events whose id is greater than {@code after} and at most {@code upTo}, but for those that were deleted.
     *
     * @param after if it is not the id that was asked for, the log does not reach back to that one or never had it,
     *     and these are its oldest events, or those since the rewind that discarded it
     * @param upTo after which to read on
     * @param more whether the log goes on
     */
    public record Events(Owner owner, long after, long upTo, boolean more, List<Event> events) implements BusMessage {
        public Events {
            events = List.copyOf(events);
        }
    }
}
