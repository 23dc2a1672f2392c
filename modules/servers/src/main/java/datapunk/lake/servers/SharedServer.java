package datapunk.lake.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A private server that several processes share. One of them supervises it: starts it, and starts it again when it
 * dies. When the supervising process leaves or dies, another one takes over within a second, and the server continues
 * to run. The last process to leave stops it. Create it from a platform thread.
 */
public final class SharedServer implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(SharedServer.class.getName());
    private static final long READY_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(610);
    private static final long LAST_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long POLL_MILLIS = 50;
    private static final long TAKE_OVER_MILLIS = 500;

    private final ServerType serverType;
    private final UsageLock usageLock;
    private final String url;
    private final CountDownLatch leaving = new CountDownLatch(1);
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable SupervisedServer supervised;

    private SharedServer(
            ServerType serverType, UsageLock usageLock, String url, @Nullable SupervisedServer supervisedServer) {
        this.serverType = serverType;
        this.usageLock = usageLock;
        this.url = url;
        this.supervised = supervisedServer;
    }

    /** The kind of the server. */
    interface ServerType {
        /** Folder of its files. */
        Path folder();

        /** Its URL, if it answers. */
        Optional<String> findUrl() throws IOException;

        /**
         * Supervises the server; starts it unless it runs already.
         *
         * @param folderLock on the folder; released when that fails
         */
        SupervisedServer supervise(FolderLock folderLock);

        /** Stops the server without supervising it. */
        void stopOrphan();
    }

    /** A server that this process supervises. */
    interface SupervisedServer {
        /** Its URL. */
        String url();

        /** Stops it. */
        void stop();

        /** Stops supervising the server, which continues to run. */
        void detach();
    }

    static SharedServer join(ServerType serverType) {
        try {
            Files.createDirectories(serverType.folder());
            UsageLock usageLock = UsageLock.acquire(serverType.folder());
            boolean entered = false;
            try {
                SharedServer server = findOrStart(serverType, usageLock);
                entered = true;
                Thread.ofPlatform().daemon().name("lake-relief").start(server::awaitTakeOver);
                return server;
            } finally {
                if (!entered) {
                    usageLock.close();
                }
            }
        } catch (IOException e) {
            throw new ServerException("Cannot use the folder " + serverType.folder() + ": " + e, e);
        }
    }

    private static SharedServer findOrStart(ServerType serverType, UsageLock usageLock) throws IOException {
        long deadline = System.nanoTime() + READY_WITHIN_NANOS;
        while (System.nanoTime() < deadline) {
            Optional<FolderLock> folderLock = FolderLock.tryAcquire(serverType.folder());
            if (folderLock.isPresent()) {
                SupervisedServer supervisedServer = serverType.supervise(folderLock.get());
                return new SharedServer(serverType, usageLock, supervisedServer.url(), supervisedServer);
            }
            Optional<String> answering = serverType.findUrl();
            if (answering.isPresent()) {
                return new SharedServer(serverType, usageLock, answering.get(), null);
            }
            pause();
        }
        throw new ServerException("The server in " + serverType.folder()
                + ", managed by another process of the lake, is not responding. Check its server.log.");
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServerException("Interrupted while waiting for a server.", e);
        }
    }

    /** The URL, which contains the password: for configuration, never for logs. */
    public String url() {
        return url;
    }

    /** Takes over as soon as no process supervises the server. */
    private void awaitTakeOver() {
        try {
            while (!leaving.await(TAKE_OVER_MILLIS, TimeUnit.MILLISECONDS)) {
                lock.lock();
                try {
                    takeOver();
                    if (supervised != null) {
                        return;
                    }
                } finally {
                    lock.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void takeOver() {
        if (supervised != null || leaving.getCount() == 0) {
            return;
        }
        try {
            supervised = FolderLock.tryAcquire(serverType.folder())
                    .map(serverType::supervise)
                    .orElse(null);
            if (supervised != null) {
                LOG.info(() ->
                        "event=server.taken-over folder=" + serverType.folder().getFileName());
            }
        } catch (ServerException e) {
            LOG.log(Level.WARNING, "event=server.not-taken-over", e);
        }
    }

    /** Leaves the server; the last process to leave stops it. */
    @Override
    public void close() {
        leaving.countDown();
        lock.lock();
        try {
            boolean last = usageLock.release();
            SupervisedServer mine = supervised;
            supervised = null;
            if (mine != null && last) {
                mine.stop();
            } else if (mine != null) {
                mine.detach();
            } else if (last) {
                stopAlone();
            }
            usageLock.close();
        } catch (IOException e) {
            throw new ServerException("Cannot use the folder " + serverType.folder() + ": " + e, e);
        } finally {
            lock.unlock();
        }
    }

    /** Stops the server although another process supervised it, which is gone or about to go. */
    private void stopAlone() {
        long deadline = System.nanoTime() + LAST_WITHIN_NANOS;
        while (System.nanoTime() < deadline) {
            Optional<FolderLock> folderLock = FolderLock.tryAcquire(serverType.folder());
            if (folderLock.isPresent()) {
                try (var held = folderLock.get()) {
                    serverType.stopOrphan();
                }
                return;
            }
            pause();
        }
    }
}
