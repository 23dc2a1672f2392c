package datapunk.lake.bus;

import java.util.concurrent.atomic.AtomicInteger;

/** The scope of a result that several requests wait for. It closes with the last of theirs. Thread-safe. */
public final class SharedScope {
    private final RequestScope scope = new RequestScope();
    private final AtomicInteger members = new AtomicInteger(1);

    /** A scope with its first member. */
    public SharedScope(RequestScope first) {
        first.onClose(this::leave);
    }

    /** The scope for the shared work. */
    public RequestScope scope() {
        return scope;
    }

    /** Adds a member. Returns false if all have left, in which case the work has been cancelled. */
    public boolean tryJoin(RequestScope member) {
        if (members.getAndUpdate(count -> count == 0 ? 0 : count + 1) == 0) {
            return false;
        }
        member.onClose(this::leave);
        return true;
    }

    private void leave() {
        if (members.decrementAndGet() == 0) {
            scope.close();
        }
    }
}
