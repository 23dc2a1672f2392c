package datapunk.lake.web.receive;

import datapunk.lake.bus.Fault;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Limits the bytes of all bodies between their arrival and their commit. Only what has arrived counts, one device gets
 * half at most, and a single position needs none of it. One for all event loops.
 */
public final class BodyMemory {
    /** Bytes of each body that are not counted; the number of connections limits them. */
    static final int FREE = 8 * 1024;

    /** Most bytes of a body, packed or not. */
    static final int LARGEST = 8 << 20;

    /** The sender of all bodies whose key is still looked up. */
    static final Object UNKNOWN = new Object();

    private static final long ALL = 3L * LARGEST;

    private static final Fault BUSY = new Fault(
            Fault.Category.CAPACITY,
            "too-many-messages",
            "Too many large messages are in progress. Retry in a moment.");

    private final Map<Object, Long> bySender = new HashMap<>();
    private long used;

    /** The memory of one body. @param sender equal for all bodies of one device */
    Share share(Object sender) {
        return new Share(sender);
    }

    private synchronized boolean change(Object sender, long bytes) {
        long own = bySender.getOrDefault(sender, 0L) + bytes;
        if (bytes > 0 && (used + bytes > ALL || own > ALL / 2)) {
            return false;
        }
        book(sender, bytes);
        return true;
    }

    private synchronized void book(Object sender, long bytes) {
        used += bytes;
        bySender.merge(sender, bytes, Long::sum);
        bySender.remove(sender, 0L);
    }

    /** Used by one thread at a time. */
    final class Share {
        private Object sender;
        private long held;

        private Share(Object sender) {
            this.sender = sender;
        }

        /** Makes room for a body of this many bytes. @return why there is none */
        Optional<Fault> growTo(long bytes) {
            long more = bytes - FREE - held;
            if (more > 0 && !change(sender, more)) {
                return Optional.of(BUSY);
            }
            held += Math.max(more, 0);
            return Optional.empty();
        }

        /** Counts it for another sender from now on. */
        Share passTo(Object known) {
            if (held > 0) {
                book(known, held);
                book(sender, -held);
            }
            sender = known;
            return this;
        }

        void release() {
            if (held > 0) {
                change(sender, -held);
                held = 0;
            }
        }
    }
}
