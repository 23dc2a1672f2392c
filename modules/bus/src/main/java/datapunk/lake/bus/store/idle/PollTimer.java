package datapunk.lake.bus.store.idle;

import datapunk.lake.bus.Bus;
import io.vertx.core.Vertx;

/** A timer for a poller that needs no wake-ups between its rare polls of an idle database. For one event loop. */
public final class PollTimer {
    private final Vertx vertx;
    private final long busyMillis;
    private final Runnable poll;
    private long timer;

    private PollTimer(Vertx vertx, long busyMillis, Runnable poll) {
        this.vertx = vertx;
        this.busyMillis = busyMillis;
        this.poll = poll;
        this.timer = vertx.setPeriodic(busyMillis, _ -> poll.run());
    }

    /** Polls at this interval, and at once when the database is no longer idle, until the calling verticle ends. */
    public static void start(Vertx vertx, Bus bus, long busyMillis, Runnable poll) {
        var timer = new PollTimer(vertx, busyMillis, poll);
        bus.subscribe(IdleApi.CHANGED, changed -> timer.restart(changed.idle()));
    }

    private void restart(boolean idle) {
        vertx.cancelTimer(timer);
        timer = vertx.setPeriodic(1, idle ? IdleBackoff.IDLE_INTERVAL.toMillis() : busyMillis, _ -> poll.run());
    }
}
