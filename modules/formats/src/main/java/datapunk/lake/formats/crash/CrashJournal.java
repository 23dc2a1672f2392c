package datapunk.lake.formats.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * What was being read when the processes of a data folder died. Thread-safe.
 *
 * <p>One death only makes an item a suspect, because a kill or another reader may be the cause. It is set aside when a
 * process dies at the same place again, while no other reader runs.
 */
public final class CrashJournal {
    private static final Logger LOG = Logger.getLogger(CrashJournal.class.getName());
    private static final Map<Path, CrashJournal> JOURNALS = new ConcurrentHashMap<>();

    private final Path folder;
    private final Map<Place.Item, Suspect> suspects = new ConcurrentHashMap<>();

    /** For each work, the file that it was reading or storing when its process last died. */
    private final Map<UUID, Optional<UUID>> lastFiles = new ConcurrentHashMap<>();

    private interface Change {
        void apply() throws IOException;
    }

    private CrashJournal(Path folder) {
        this.folder = folder;
    }

    /** The journal in a private folder for temporary files, which may be missing. */
    public static CrashJournal in(Path temporary) {
        return JOURNALS.computeIfAbsent(temporary.toAbsolutePath().normalize().resolve("crashes"), CrashJournal::new);
    }

    /** Returns how many items have been set aside because they crashed this work. */
    public synchronized long countSetAside(UUID work) {
        update();
        return suspects.values().stream()
                .filter(suspect -> suspect.isSetAside() && suspect.work().equals(work))
                .count();
    }

    /**
     * Sets aside the rest of the file that a work was at when its process last died. This is for crashes that are never at
     * the same place, as when a file fills the heap gradually.
     *
     * @return false if there was no such file, or it had been set aside already
     */
    public synchronized boolean setAsideLastFile(UUID work) {
        update();
        Optional<Place.Item> file = lastFiles
                .getOrDefault(work, Optional.empty())
                .map(id -> new Place.Item(id, Place.Item.WHOLE))
                .filter(item -> find(item)
                        .filter(known -> known.isSetAside() && known.work().equals(work))
                        .isEmpty());
        file.ifPresent(item -> save(new Suspect(new Place(item, Long.MAX_VALUE, 0), work, true)));
        return file.isPresent();
    }

    synchronized Trail openTrail(UUID work) {
        update();
        return Trail.create(folder, work);
    }

    Optional<Suspect> find(Place.Item item) {
        return Optional.ofNullable(suspects.get(item));
    }

    synchronized void save(Suspect suspect) {
        suspects.put(suspect.place().item(), suspect);
        attempt(() -> suspect.write(folder));
    }

    synchronized void acquit(Suspect suspect) {
        suspects.remove(suspect.place().item());
        attempt(() -> suspect.delete(folder));
    }

    /** Reads what other processes have noted, and the trails of those that have died. */
    private void update() {
        if (!Files.isDirectory(folder)) {
            return;
        }
        List<Trail.Death> deaths = new ArrayList<>();
        attempt(() -> {
            try (var notes = Files.newDirectoryStream(folder, Suspect.GLOB);
                    var trails = Files.newDirectoryStream(folder, "*" + Trail.ENDING)) {
                for (Path note : notes) {
                    Suspect.read(note)
                            .ifPresent(suspect -> suspects.put(suspect.place().item(), suspect));
                }
                for (Path trail : trails) {
                    Trail.takeIfDead(trail).ifPresent(deaths::add);
                }
            }
        });
        deaths.forEach(death -> lastFiles.put(
                death.work(), death.place().map(place -> place.item().file())));
        deaths.stream()
                .filter(Trail.Death::wasReading)
                .collect(Collectors.groupingBy(Trail.Death::process))
                .values()
                .forEach(readers -> readers.forEach(death ->
                        death.place().ifPresent(place -> accuse(place, death.work(), readers.size() == 1))));
    }

    private void accuse(Place place, UUID work, boolean wasAlone) {
        Suspect before = suspects.get(place.item());
        if (before == null || !before.isSetAside()) {
            boolean isGuilty = before != null && wasAlone && before.place().isSameAs(place);
            LOG.warning(() -> "event=" + (isGuilty ? "item-set-aside" : "item-suspected") + " work=" + work);
            save(new Suspect(place, work, isGuilty));
        } else if (wasAlone) {
            save(new Suspect(place, work, true));
        }
    }

    private void attempt(Change change) {
        try {
            change.apply();
        } catch (IOException e) {
            LOG.warning(() -> "event=crash-journal-unavailable reason=" + e);
        }
    }
}
