package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import java.time.Duration;

/** The calls of {@code store} for what only one process of a lake may do. */
public final class DutyApi {
    /**
     * Takes a duty unless another process has it. A process keeps it until it ends or loses the database, so it has to ask
     * again every few seconds.
     */
    public static final Call<TakeDuty, Duty> TAKE = new Call<>("store.duty.take", Duration.ofSeconds(10));

    /** Leaves a duty to other processes, if this one has it. */
    public static final Call<ReleaseDuty, Duty> RELEASE = new Call<>("store.duty.release", Duration.ofSeconds(10));

    private DutyApi() {}

    /** Asks for a duty. */
    public record TakeDuty(String name) implements BusMessage {}

    /** Gives up a duty. */
    public record ReleaseDuty(String name) implements BusMessage {}

    /** Who has a duty. @param held whether it is this process */
    public record Duty(boolean held) implements BusMessage {}
}
