package datapunk.lake.bus.store.idle;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Topic;

/** The topic with which {@code store} reports an idle database. */
public final class IdleApi {
    /** The database has become idle, or is in use or unavailable again. The latter is noticed within a second. */
    public static final Topic<Idleness> CHANGED = new Topic<>("store.idleness.changed");

    private IdleApi() {}

    /** Whether the database answers and no process has written to it for a while. */
    public record Idleness(boolean idle) implements BusMessage {}
}
