package datapunk.lake.bus.trace;

import io.opentelemetry.api.trace.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The spans of one request or import in this process. Thread-safe. */
public final class Trace {
    /** Later spans are exported, but not kept in memory. */
    public static final int MAX_SPANS = 200;

    private final Tracing tracing;
    private final Span root;
    private final @Nullable UUID importId;
    private final List<Span> children = new ArrayList<>();
    private int omitted;

    Trace(Tracing tracing, Span root, @Nullable UUID importId) {
        this.tracing = tracing;
        this.root = root;
        this.importId = importId;
    }

    Tracing tracing() {
        return tracing;
    }

    synchronized void add(Span span) {
        if (children.size() < MAX_SPANS - 1) {
            children.add(span);
        } else {
            omitted++;
        }
    }

    /** The span of the whole request or import. */
    public Span root() {
        return root;
    }

    /** The import, if this is the trace of one. */
    public Optional<UUID> importId() {
        return Optional.ofNullable(importId);
    }

    /** The other spans, in the order in which they started. */
    public synchronized List<Span> children() {
        return List.copyOf(children);
    }

    /** The number of spans beyond {@link #MAX_SPANS}. */
    public synchronized int omitted() {
        return omitted;
    }
}
