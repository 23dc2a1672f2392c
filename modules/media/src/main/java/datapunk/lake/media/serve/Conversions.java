package datapunk.lake.media.serve;

import datapunk.lake.bus.media.MediaApi.Conversion;
import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.bus.media.MediaApi.VideoFormat;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.media.image.VideoConverter;
import datapunk.lake.media.source.FileCache;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future.State;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Converts one video at a time, for as long as a client keeps asking for it. Thread-safe. */
public final class Conversions {
    private static final int MAX_QUEUED = 8;
    /** A conversion ends when nobody has asked for it for this long. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** A short video is converted within its first request. */
    private static final long WAIT_MILLIS = 700;

    /** Opens the video to convert. */
    public interface VideoSource {
        /** Blocks. */
        MediaFile open() throws IOException;
    }

    private final class Task {
        final FutureTask<Path> result;
        volatile long askedAt = System.nanoTime();
        volatile @Nullable Path folder;

        Task(FileCache.Key key, VideoSource source, VideoFormat format) {
            result = new FutureTask<>(() -> workspace.cache().get(key, target -> {
                try (Scratch scratch = workspace.scratch()) {
                    folder = scratch.path();
                    if (isAbandoned()) {
                        throw MediaFaults.BUSY.exception();
                    }
                    Files.move(converter.convert(source.open(), format, scratch.path(), this::isAbandoned), target);
                }
            }));
        }

        boolean isAbandoned() {
            return System.nanoTime() - askedAt > PATIENCE.toNanos();
        }
    }

    private final Workspace workspace;
    private final VideoConverter converter;
    private final Executor worker;
    private final Map<FileCache.Key, Task> tasks = new HashMap<>();

    /** Converts on a worker with one thread. */
    public Conversions(Workspace workspace, VideoConverter converter, Executor worker) {
        this.workspace = workspace;
        this.converter = converter;
        this.worker = worker;
    }

    /** The converted video of an item that the caller has found, or the progress of its conversion. Blocks briefly. */
    public Conversion poll(Owner owner, UUID item, VideoFormat format, VideoSource source) throws IOException {
        var key = new FileCache.Key(owner, item, "converted " + format);
        Optional<Path> file = workspace.cache().find(key);
        if (file.isEmpty()) {
            Task task = join(key, format, source);
            file = await(key, task);
            if (file.isEmpty()) {
                Path folder = task.folder;
                return new Conversion(
                        Optional.empty(), folder == null, folder == null ? 0 : VideoConverter.readProgress(folder));
            }
        }
        String extension = format.extension();
        var video = new MediaFile(file.get(), 0, Files.size(file.get()), "video/" + extension, "video." + extension);
        return new Conversion(Optional.of(video), false, 0);
    }

    private synchronized Task join(FileCache.Key key, VideoFormat format, VideoSource source) {
        tasks.values().removeIf(task -> task.isAbandoned() || task.result.state() == State.SUCCESS);
        Task task = tasks.get(key);
        if (task == null) {
            if (tasks.size() >= MAX_QUEUED) {
                throw MediaFaults.BUSY.exception();
            }
            task = new Task(key, source, format);
            tasks.put(key, task);
            worker.execute(task.result);
        }
        task.askedAt = System.nanoTime();
        return task;
    }

    private Optional<Path> await(FileCache.Key key, Task task) throws IOException {
        try {
            return Optional.of(task.result.get(WAIT_MILLIS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            synchronized (this) {
                tasks.remove(key, task);
            }
            throw FileCache.unwrap(e);
        }
    }
}
