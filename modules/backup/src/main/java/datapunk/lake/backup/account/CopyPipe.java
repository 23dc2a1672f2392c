package datapunk.lake.backup.account;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.Progress;
import datapunk.lake.bus.FaultException;
import datapunk.lake.store.transfer.AccountReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Connects the writer of an account to its reader within one process, so that the stream needs no disk space. */
final class CopyPipe {
    private static final long REPORT_BYTES = 4 << 20;

    /** The writing side. */
    @FunctionalInterface
    interface Source {
        void write(OutputStream out) throws IOException, SQLException;
    }

    private CopyPipe() {}

    /** Writes on another thread and reads on this one. When either side fails, the other one ends. */
    static AccountReader.Loaded copy(Source source, AccountReader reader, Progress progress)
            throws IOException, SQLException {
        Pipe pipe = Pipe.open();
        var failure = new AtomicReference<@Nullable Throwable>();
        Thread.ofPlatform().daemon().name("account-writer").start(() -> write(source, pipe, failure));
        try (InputStream in = reporting(Channels.newInputStream(pipe.source()), progress)) {
            try {
                return reader.load(in);
            } catch (FaultException e) {
                Throwable cause = failure.get(); // before the pipe is closed, which would make the writer fail too
                throw cause == null
                        ? e
                        : new BackupException(
                                "Nothing was changed, because the account could not be read from the backup: "
                                        + cause.getMessage(),
                                cause);
            }
        }
    }

    private static void write(Source source, Pipe pipe, AtomicReference<@Nullable Throwable> failure) {
        try (OutputStream out = Channels.newOutputStream(pipe.sink())) {
            try {
                source.write(out);
            } catch (IOException | SQLException | FaultException e) {
                failure.set(e); // before the pipe is closed, so that the reader finds it
            }
        } catch (IOException e) {
            failure.compareAndSet(null, e);
        }
    }

    private static InputStream reporting(InputStream stream, Progress progress) {
        return new FilterInputStream(stream) {
            private long total;
            private long reported;

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                total += Math.max(count, 0);
                if (total - reported >= REPORT_BYTES) {
                    reported = total;
                    progress.at("copying the account", total);
                }
                return count;
            }
        };
    }
}
