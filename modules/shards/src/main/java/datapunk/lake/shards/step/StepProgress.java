package datapunk.lake.shards.step;

import datapunk.lake.bus.store.shard.MoveStoreApi;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the bytes that a step has copied, and lets another thread cancel it. */
final class StepProgress {
    private final AtomicLong bytes = new AtomicLong();
    private volatile boolean cancelled;

    long bytes() {
        return bytes.get();
    }

    void add(long copied) {
        if (cancelled) {
            throw MoveStoreApi.TAKEN.exception();
        }
        bytes.addAndGet(copied);
    }

    void cancel() {
        cancelled = true;
    }

    /** A stream that counts what is read, and fails once the step is cancelled. */
    InputStream watch(InputStream stream) {
        return new FilterInputStream(stream) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                add(Math.max(count, 0));
                return count;
            }
        };
    }
}
