package datapunk.lake.mqtt.flow;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;

/** The messages of one connection that wait for their commit. They leave in the order in which they came. */
public final class Window {
    /** Most messages. */
    public static final int SIZE = 128;

    private static final int BYTES = 1 << 20;

    private record Waiting(Future<?> commit, int bytes, Runnable acknowledge) {}

    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Runnable moved;
    private long bytes;

    /** An empty one. @param moved runs when there may be room again */
    public Window(Runnable moved) {
        this.moved = moved;
    }

    /** Adds a message. @param acknowledge runs when it and all before it are committed, so never after a failure */
    public void add(Future<?> commit, int size, Runnable acknowledge) {
        waiting.add(new Waiting(commit, size, acknowledge));
        bytes += size;
        commit.onSuccess(_ -> advance());
    }

    private void advance() {
        while (!waiting.isEmpty() && waiting.element().commit().succeeded()) {
            Waiting first = waiting.remove();
            bytes -= first.bytes();
            first.acknowledge().run();
        }
        moved.run();
    }

    /** Whether the next message may be read. */
    public boolean hasRoom() {
        return waiting.size() < SIZE && bytes < BYTES;
    }
}
