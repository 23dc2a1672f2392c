package datapunk.lake.ingest.originals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.originals.OriginalsApi.Originals;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.originals.LegacyOriginals;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Brings the originals in the data folder to where they belong: from the layout of earlier versions to their keys, and from
 * there to the shared store. A file is removed only when its copy is durable, and every step can be repeated.
 */
public final class OriginalsMover implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(OriginalsMover.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    /** How long the start waits for sizes to be recorded. Without a replication quorum, that cannot happen. */
    private static final Duration USUAL_TIME = Duration.ofSeconds(3);
    /** The account that gets the files of no import. */
    private static final Owner FIRST = new Owner(1);

    private final Bus bus;
    private final OriginalStore store;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Optional<Thread> thread = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();
    private volatile int remaining;

    /** Moves within this store. */
    public OriginalsMover(Bus bus, OriginalStore store) {
        this.bus = bus;
        this.store = store;
    }

    /** Converts the folder, which blocks. What writes to the database or the shared store follows in the background. */
    public void start() throws IOException, InterruptedException {
        if (store.shared().isEmpty() && !Files.isDirectory(store.folder())) {
            return;
        }
        convert();
        Thread started = Thread.ofPlatform().daemon().name("originals").start(this::run);
        thread = Optional.of(started);
        if (store.shared().isEmpty()) {
            started.join(USUAL_TIME);
        }
    }

    /** Why the shared store cannot be used, if so. */
    public Optional<String> problem() {
        return problem;
    }

    /** How many originals are still to be moved to the shared store. */
    public int remaining() {
        return remaining;
    }

    @Override
    public void close() {
        closed.countDown();
        thread.ifPresent(Thread::interrupt);
    }

    private Set<String> unsettled() {
        return Calls.ask(bus, OriginalsApi.LIST_UNSETTLED, new OriginalsApi.ListUnsettled())
                .keys();
    }

    private void convert() throws IOException {
        var legacy = new LegacyOriginals(store.folder());
        Map<String, Path> homes = legacy.list();
        if (homes.isEmpty()) {
            return;
        }
        Map<String, List<String>> keys = unsettled().stream().collect(Collectors.groupingBy(OriginalKey::sha256));
        for (Map.Entry<String, Path> one : homes.entrySet()) {
            try {
                legacy.convert(
                        one.getValue(), keys.getOrDefault(one.getKey(), List.of(OriginalKey.of(FIRST, one.getKey()))));
            } catch (NoSuchFileException e) {
                LOG.fine("event=original-converted-elsewhere");
            }
        }
    }

    private Set<Owner> listFenced() {
        return Calls.ask(bus, AccountApi.LIST_FENCED, new StoreApi.ListAccounts())
                .owners();
    }

    /** Records sizes, and returns false if those of a fenced account have to wait. */
    private boolean settle(Set<String> unsettled, Map<String, Long> present) {
        Map<String, Long> sizes = new HashMap<>(present);
        sizes.keySet().retainAll(unsettled);
        Set<Owner> fenced = sizes.isEmpty() ? Set.of() : listFenced();
        boolean hasSkipped = sizes.keySet().removeIf(key -> fenced.contains(OriginalKey.owner(key)));
        if (!sizes.isEmpty()) {
            Calls.ask(bus, OriginalsApi.SETTLE, new OriginalsApi.SettleOriginals(sizes));
        }
        return !hasSkipped;
    }

    private void run() {
        boolean settled = false;
        try {
            do {
                try {
                    if (store.shared().isEmpty()) {
                        Set<String> unsettled = unsettled();
                        settled = settle(unsettled, unsettled.isEmpty() ? Map.of() : store.listLocal());
                        problem = Optional.empty();
                        if (settled) {
                            return;
                        }
                        continue;
                    }
                    store.shared().get().list("health/");
                    problem = Optional.empty();
                    if (!settled) {
                        settled = moveAll(store.shared().get());
                    }
                } catch (IOException e) {
                    failed(String.valueOf(e.getMessage()));
                } catch (FaultException e) {
                    LOG.fine(() -> "event=originals-wait reason=" + e.fault().code());
                }
            } while (!closed.await(
                    (settled && problem.isEmpty() ? CHECK_INTERVAL : RETRY_INTERVAL).toSeconds(), TimeUnit.SECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void failed(String why) {
        if (closed.getCount() > 0 && !problem.equals(Optional.of(why))) {
            LOG.warning(() -> "event=originals-store-failed detail=\"" + why + "\"");
        }
        problem = Optional.of(why);
    }

    /** Returns false if the originals of a fenced account have to wait. */
    private boolean moveAll(ObjectStore shared) throws IOException {
        Set<String> unsettled = unsettled();
        Map<String, Long> local = store.listLocal();
        remaining = local.size();
        int left = local.size();
        for (Map.Entry<String, Long> one : local.entrySet()) {
            if (listFenced().contains(OriginalKey.owner(one.getKey()))) {
                continue;
            }
            // Without the hold, an undo during the upload would leave the object behind.
            var held = new Originals(unsettled.contains(one.getKey()) ? Set.of(one.getKey()) : Set.of());
            Calls.ask(bus, OriginalsApi.HOLD, held);
            try {
                move(shared, one.getKey(), one.getValue());
            } finally {
                Calls.ask(bus, OriginalsApi.END_HOLD, held);
            }
            left--;
            remaining = left;
        }
        boolean isSettled = unsettled.isEmpty() || settle(unsettled, store.listShared());
        int moved = local.size() - left;
        if (moved > 0) {
            LOG.info(() -> "event=originals-moved files=" + moved + " to=" + shared.location());
        }
        return isSettled && left == 0;
    }

    private void move(ObjectStore shared, String key, long bytes) throws IOException {
        Path file = store.folder().resolve(key);
        Optional<Path> target = shared.path(key).map(Path::getParent).filter(Files::exists);
        if (target.isPresent() && Files.isSameFile(target.get(), Objects.requireNonNull(file.getParent()))) {
            return; // the shared folder is this one
        }
        try {
            if (shared.find(key).map(StoredObject::bytes).equals(Optional.of(bytes))) {
                Files.deleteIfExists(file);
            } else {
                shared.move(file, key, _ -> {});
            }
        } catch (NoSuchFileException e) {
            if (Files.exists(file)) {
                throw e;
            }
        }
    }
}
