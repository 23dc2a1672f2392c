package datapunk.lake.ingest.watch;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.FolderApi.NewFile;
import datapunk.lake.bus.ingest.FolderApi.State;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.FolderStoreApi;
import datapunk.lake.bus.store.FolderStoreApi.KnownFile;
import datapunk.lake.bus.store.FolderStoreApi.StoredFolder;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;

/** Watches one folder on a thread of its own, which a dead network share may block, and imports what appears in it. */
final class FolderWatcher implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(FolderWatcher.class.getName());
    private static final int MAX_NEWS = 20;
    /** While a large file is written, events come without end. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final Bus bus;
    private final FileContents contents;
    private final StoredFolder folder;
    private final WatchedLocation location;
    private final Timing timing;
    private final ArrivingFiles arriving;
    private final Thread thread;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Map<String, NewFile> news = new LinkedHashMap<>();

    FolderWatcher(Bus bus, FormatReaders readers, StoredFolder folder, Timing timing, Buckets buckets) {
        this.bus = bus;
        this.contents = new FileContents(readers);
        this.folder = folder;
        this.location = WatchedLocation.of(folder.path(), buckets);
        this.timing = timing;
        this.arriving = new ArrivingFiles(timing.quiet());
        this.thread = Thread.ofPlatform().daemon().name("watch-folder").unstarted(this::run);
    }

    /**
     * When to look.
     *
     * @param quiet how long a new file has to stay as it is before it is imported
     * @param rescan time between two looks when nothing says that something changed
     */
    record Timing(Duration quiet, Duration rescan) {
        static final Timing DEFAULT = new Timing(Duration.ofSeconds(20), Duration.ofMinutes(1));
    }

    /** Begins to watch. */
    FolderWatcher start() {
        thread.start();
        return this;
    }

    StoredFolder folder() {
        return folder;
    }

    /** What happened to new files, the latest first. */
    List<NewFile> news() {
        synchronized (news) {
            return new ArrayList<>(news.values()).reversed();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        thread.interrupt();
    }

    private void run() {
        try {
            boolean knows = false;
            while (true) {
                try {
                    if (!knows) {
                        arriving.know(
                                ask(FolderStoreApi.KNOWN, new FolderStoreApi.ListKnown(folder.owner(), folder.path()))
                                        .files());
                        knows = true;
                    }
                    if (location instanceof WatchedLocation.Folder(Path root)) {
                        watch(root);
                    } else {
                        poll();
                    }
                } catch (IOException | FaultException e) {
                    // An unplugged drive comes back, and so does the database.
                    LOG.fine(() -> "event=folder-away reason=" + e.getMessage());
                }
                pause(timing.rescan());
            }
        } catch (InterruptedException e) {
            LOG.fine("event=folder-left");
        }
    }

    private void pause(Duration duration) throws InterruptedException {
        if (closed.await(duration.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new InterruptedException();
        }
    }

    private void watch(Path root) throws IOException, InterruptedException {
        try (var events = new FolderEvents(root)) {
            while (true) {
                FolderListing listing = location.list();
                events.listen(listing.folders());
                boolean isSoon = look(listing.files());
                if (events.await(isSoon ? timing.quiet() : timing.rescan())) {
                    pause(BETWEEN_LOOKS.compareTo(timing.quiet()) < 0 ? BETWEEN_LOOKS : timing.quiet());
                }
            }
        }
    }

    /** A bucket sends no events. Its failures are logged, because an expired key does not come back by itself. */
    private void poll() throws InterruptedException {
        String logged = "";
        while (true) {
            boolean isSoon = false;
            try {
                isSoon = look(location.list().files());
                logged = "";
            } catch (IOException e) {
                String why = String.valueOf(e.getMessage());
                if (!why.equals(logged) && closed.getCount() > 0) {
                    LOG.warning(() -> "event=bucket-not-watched detail=\"" + why + "\"");
                }
                logged = why;
            }
            pause(isSoon ? timing.quiet() : timing.rescan());
        }
    }

    /** Imports what is complete. @return whether a file may be complete soon */
    private boolean look(List<KnownFile> present) {
        ArrivingFiles.Look look = arriving.look(present, Instant.now());
        forgetGone(present, look.waiting().keySet());
        look.waiting().forEach(this::tell);
        List<KnownFile> wanted = new ArrayList<>();
        List<KnownFile> unread = new ArrayList<>();
        for (KnownFile file : look.quiet()) {
            State state = judge(file);
            if (state == State.IMPORTED) {
                wanted.add(file);
            } else {
                tell(file.path(), state);
            }
            if (state == State.NOT_READ) {
                unread.add(file);
            }
        }
        know(unread);
        if (!wanted.isEmpty()) {
            List<IngestApi.InputPath> inputs = wanted.stream()
                    .map(file -> new IngestApi.InputPath(location.resolve(file), file.path(), false, -1))
                    .toList();
            ask(
                    IngestApi.START,
                    new IngestApi.StartImport(
                            folder.owner(), inputs, false, folder.keep().orElse(true), folder.without()));
            LOG.info(() -> "event=folder-import files=" + wanted.size());
            wanted.forEach(file -> tell(file.path(), State.IMPORTED));
            know(wanted);
        }
        return look.waiting().containsValue(State.GROWING);
    }

    private State judge(KnownFile file) {
        try {
            return location.judge(file, contents);
        } catch (IOException e) {
            return State.GROWING; // Windows lets nobody read a file that is being written
        }
    }

    private void know(List<KnownFile> files) {
        if (!files.isEmpty()) {
            arriving.know(files);
            ask(FolderStoreApi.ADD_KNOWN, new FolderStoreApi.AddKnown(folder.owner(), folder.path(), files));
        }
    }

    /** A file that was moved or deleted before it was imported will not be complete any more. */
    private void forgetGone(List<KnownFile> present, Set<String> waiting) {
        var there = new HashSet<>(waiting);
        present.forEach(file -> there.add(file.path()));
        synchronized (news) {
            news.values().removeIf(file -> file.state() != State.IMPORTED && !there.contains(file.path()));
        }
    }

    private void tell(String path, State state) {
        synchronized (news) {
            NewFile before = news.get(path);
            if (before != null && before.state() == state) {
                return;
            }
            news.remove(path);
            news.put(path, new NewFile(path, state, System.currentTimeMillis()));
            if (news.size() > MAX_NEWS) {
                news.remove(news.keySet().iterator().next());
            }
        }
    }

    private <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) {
        try {
            return bus.ask(call, question)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
