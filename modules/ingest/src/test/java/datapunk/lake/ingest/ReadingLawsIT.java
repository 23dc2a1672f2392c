package datapunk.lake.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Status;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.testkit.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports, older and newer readers, failing drives, reading again, undo and kills in any order: in the end the lake
 * equals one that has only ever seen the last good reading of each file that an import still holds. With an even seed
 * each file is a zip with folders of many small files.
 */
@Tag("integrity")
class ReadingLawsIT {
    private static final int STEPS = 12;
    private static final long NEVER = Long.MAX_VALUE;

    @TempDir
    private Path folder;

    private final TestDatabase database = RealLake.newDatabase();
    private final List<Path> files = new ArrayList<>();
    /** What each import holds. */
    private final Map<UUID, Set<Path>> held = new LinkedHashMap<>();
    /** The version that has read each file to its end. */
    private final Map<Path, Integer> read = new TreeMap<>();

    private int version = 1;
    private boolean unsorted;
    private volatile long failsAt = NEVER;
    private RealLake lake;

    private void start() throws Exception {
        FormatReaders readers = DiaryReader.readers(version, unsorted);
        var walker = new FileWalker(readers);
        lake = new RealLake(
                database,
                readers,
                Clock.systemUTC(),
                (path, name, visitor) ->
                        new FailingDrive(failsAt, 4).with(walker).walk(path, name, visitor));
    }

    private void load(Path file) throws Exception {
        Ledger ledger = lake.load(file);
        assertEquals(failsAt == NEVER ? Status.DONE : Status.FAILED, ledger.status(), ledger::toString);
        note(ledger.id(), Set.of(file), failsAt == NEVER);
    }

    private void note(UUID id, Set<Path> ofIt, boolean whole) {
        if (whole) {
            ofIt.forEach(file -> read.merge(file, version, Math::max));
        }
        if (whole || !read.keySet().containsAll(ofIt)) {
            held.put(id, ofIt);
        }
    }

    private void loadWithFailingDrive(Path file) throws Exception {
        if (read.getOrDefault(file, 0) >= version) {
            return; // nothing would be read
        }
        failsAt = Files.size(file) / 2;
        load(file);
        failsAt = NEVER;
    }

    private void loadKilled(Path file) throws Exception {
        var steps = new Semaphore(0);
        lake.bus.subscribe(StoreApi.CHANGED, _ -> steps.release());
        lake.bus.subscribe(IngestApi.FINISHED, _ -> steps.release());
        UUID id = lake.startImport(file);
        if (!steps.tryAcquire(RealLake.GUARD_SECONDS, TimeUnit.SECONDS)) {
            throw new AssertionError("nothing was committed");
        }
        lake.kill();
        start();
        if (lake.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(RealLake.OWNER, id))
                .finished()
                .isEmpty()) {
            lake.awaitEnd();
        }
        note(id, Set.of(file), true);
    }

    private void reread(UUID id) throws Exception {
        lake.ask(IngestApi.REREAD, new IngestApi.RereadImport(RealLake.OWNER, id, false, Set.of()));
        Set<Path> ofIt = held.remove(id);
        note(lake.awaitEnd().id(), ofIt, true);
    }

    private void undo(UUID id) throws Exception {
        lake.ask(IngestApi.UNDO, new IngestApi.UndoImport(RealLake.OWNER, id));
        held.remove(id);
        var left = new HashSet<Path>();
        held.values().forEach(left::addAll);
        read.keySet().retainAll(left);
    }

    private List<String> lakeOfLastReadings() throws Exception {
        TestDatabase fresh = RealLake.newDatabase();
        for (int each : new TreeSet<>(read.values())) {
            try (var other = new RealLake(fresh, DiaryReader.readers(each, unsorted), Clock.systemUTC())) {
                for (var file : read.entrySet()) {
                    if (file.getValue() == each) {
                        other.load(file.getKey());
                    }
                }
            }
        }
        return RealLake.readingHashes(fresh);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void theLakeHoldsTheLastGoodReadingOfEveryFileThatIsHeld(long seed) throws Exception {
        var random = new Random(seed);
        unsorted = seed > 2;
        for (int i = 0; i < 3; i++) {
            String diary = DiaryReader.diary(i / 2, 2500 + 1500 * i);
            files.add(folder.resolve(i + (seed % 2 == 0 ? ".zip" : ".txt")));
            if (seed % 2 == 0) {
                DiaryReader.zipOfSmallFiles(files.getLast(), diary, 40);
            } else {
                Files.writeString(files.getLast(), diary);
            }
        }
        start();
        var done = new StringBuilder("version 1");
        for (int step = 0; step < STEPS; step++) {
            Path file = files.get(random.nextInt(files.size()));
            List<UUID> imports = List.copyOf(held.keySet());
            UUID id = imports.isEmpty() ? null : imports.get(random.nextInt(imports.size()));
            int what = random.nextInt(10);
            done.append(", ").append(what).append(' ').append(file.getFileName());
            if (step == STEPS / 2) {
                lake.close();
                version = 2;
                start();
            }
            if (what < 3) {
                load(file);
            } else if (what < 5) {
                loadWithFailingDrive(file);
            } else if (what < 7) {
                loadKilled(file);
            } else if (id != null && what < 9) {
                undo(id);
            } else if (id != null) {
                reread(id);
            }
        }
        for (Set<Path> ofIt : List.copyOf(held.values())) {
            for (Path file : ofIt) {
                if (!read.containsKey(file)) {
                    load(file);
                }
            }
        }
        lake.close();

        assertEquals(lakeOfLastReadings(), RealLake.readingHashes(database), done::toString);
    }
}
