package datapunk.lake.bus;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes reading and replacing a file one step for all processes, as a {@link Seen} check needs. */
public final class LockFile {
    /** Reads and replaces the file. */
    public interface Change {
        /** Makes the change. */
        void run() throws IOException;
    }

    private LockFile() {}

    /** Locks an empty file beside the target. It is synchronised, because a file lock excludes no other thread. Blocks. */
    public static synchronized void change(Path target, Change change) throws IOException {
        Path lock = target.resolveSibling("." + target.getFileName() + ".lock");
        try (var channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = channel.lock()) {
            change.run();
        }
    }
}
