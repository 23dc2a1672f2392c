package datapunk.lake.store.query.entry;

import datapunk.lake.store.query.entry.StoredMedia.Copy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the photo of each XMP sidecar, {@code A.xmp} or {@code A.jpg.xmp}, and applies its corrections. */
final class XmpSidecars {
    private static final long SECOND = 1_000;

    /** The newest version first. */
    private static final Comparator<StoredMedia> ORDER = Comparator.comparingLong(
                    (StoredMedia sidecar) -> -sidecar.copies().getFirst().modified())
            .thenComparingInt(sidecar -> -sidecar.name().length())
            .thenComparing(sidecar -> sidecar.shown().entry().id());

    private record Name(String folder, String name) {}

    private record Candidate(int photo, Told file, Copy copy) {}

    private XmpSidecars() {}

    /** Adds each sidecar to its photo, or as a photo of its own. A raw file and a JPEG that share one are joined. */
    static void attach(List<StoredMedia> sidecars, List<List<StoredMedia>> photos) {
        if (sidecars.isEmpty()) {
            return;
        }
        Map<Name, List<Candidate>> files = index(photos);
        int[] moved = IntStream.range(0, photos.size()).toArray();
        for (StoredMedia sidecar : sidecars.stream().sorted(ORDER).toList()) {
            List<Candidate> found = find(sidecar, files);
            if (found.isEmpty()) {
                photos.add(List.of(sidecar));
                continue;
            }
            int target = follow(moved, found.getFirst().photo());
            for (Candidate twin : found) {
                int other = follow(moved, twin.photo());
                if (other != target) {
                    photos.get(target).addAll(photos.set(other, List.of()));
                    moved[other] = target;
                }
            }
            photos.get(target).add(sidecar);
        }
        photos.removeIf(List::isEmpty);
    }

    private static int follow(int[] moved, int photo) {
        return moved[photo] == photo ? photo : follow(moved, moved[photo]);
    }

    private static Map<Name, List<Candidate>> index(List<List<StoredMedia>> photos) {
        Map<Name, List<Candidate>> files = new HashMap<>();
        for (int i = 0; i < photos.size(); i++) {
            for (StoredMedia item : photos.get(i)) {
                for (Copy copy : item.isFrom(Photos.FILES) ? item.copies() : List.<Copy>of()) {
                    String name = copy.location().name();
                    for (String base : List.of(name, withoutExtension(name))) {
                        files.computeIfAbsent(new Name(copy.location().folder(), base), _ -> new ArrayList<>(1))
                                .add(new Candidate(i, item.shown(), copy));
                    }
                }
            }
        }
        return files;
    }

    private static String withoutExtension(String name) {
        return name.lastIndexOf('.') > 0 ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    /** Its file, followed by the other formats of the same shot; none if several files fit equally well. */
    private static List<Candidate> find(StoredMedia sidecar, Map<Name, List<Candidate>> files) {
        List<String> paths = sidecar.copies().stream().map(Copy::path).toList();
        Comparator<Candidate> evidence = Comparator.comparing(
                        (Candidate one) -> !paths.contains(one.copy().path()))
                .thenComparing(one -> !repeats(sidecar.shown(), one.file()));
        List<Candidate> found = sidecar.locations().stream()
                .flatMap(at ->
                        files.getOrDefault(new Name(at.folder(), withoutExtension(at.name())), List.of()).stream())
                .sorted(evidence.thenComparingInt(one -> Photo.rank(one.file()))
                        .thenComparing(one -> one.file().entry().id()))
                .toList();
        if (found.isEmpty()) {
            return found;
        }
        Candidate best = found.getFirst();
        List<Candidate> equal =
                found.stream().filter(one -> evidence.compare(one, best) == 0).toList();
        boolean isAmbiguous = !paths.contains(best.copy().path())
                && !repeats(sidecar.shown(), best.file())
                && equal.stream()
                        .anyMatch(one -> one.photo() != best.photo()
                                && one.copy().location().equals(best.copy().location()));
        return equal.stream()
                .filter(one -> !isAmbiguous && (one.equals(best) || isTwin(one, best)))
                .toList();
    }

    private static boolean isTwin(Candidate one, Candidate other) {
        return !one.copy().location().equals(other.copy().location())
                && !one.file().details().hasWeakTime()
                && repeats(one.file(), other.file());
    }

    /** Whether an item has no other time than a file: the same instant, or the same clock time without a zone. */
    private static boolean repeats(Told item, Told file) {
        if (item.stored().isEmpty() || file.stored().isEmpty()) {
            return false;
        }
        long time = file.stored().getAsLong();
        long offset = file.details()
                .recordedZone()
                .or(file.details()::zoneOfPoint)
                .filter(_ -> item.details().isWallClock() && !file.details().isWallClock())
                .map(zone ->
                        zone.getRules().getOffset(Instant.ofEpochMilli(time)).getTotalSeconds() * SECOND)
                .orElse(0L);
        return Math.abs(item.stored().getAsLong() - time - offset) < SECOND;
    }

    /**
     * Applies the sidecars among the items of a photo, which come last, to its first item. A sidecar that corrects the
     * time becomes the first. What Google Photos reports stays.
     */
    static List<Told> apply(List<Told> items, LongPredicate isDeleted) {
        List<Told> sidecars = items.stream()
                .filter(item -> item.entry().source().equals(Photos.XMP))
                .toList();
        if (sidecars.isEmpty()) {
            return items;
        }
        Told original = items.getFirst();
        boolean isFile = original.details().file().isPresent();
        Told first = sidecars.stream()
                .filter(sidecar -> isFile && sidecar.stored().isPresent())
                .findFirst()
                .filter(sidecar -> corrects(sidecar, original))
                .orElse(original);
        Details details = first.details()
                .with(Stream.concat(isFile ? sidecars.stream() : Stream.of(original), items.stream())
                        .map(Told::details)
                        .toList());
        // A sidecar without a time keeps its position when a period is deleted.
        if (!details.point().isEmpty() && first.stored().stream().anyMatch(isDeleted)) {
            details = details.withoutPosition();
        }
        List<Told> corrected = new ArrayList<>(items);
        corrected.remove(first);
        Told named = first.named(first.entry().id(), original.entry().title());
        corrected.addFirst(new Told(named.entry(), named.stored(), details, false));
        return corrected;
    }

    private static boolean corrects(Told sidecar, Told file) {
        boolean isWeakFile = file.stored().isEmpty() || file.details().hasWeakTime();
        // A sidecar that repeats a camera's clock can still add its zone.
        boolean addsZone = file.details().isWallClock() && !sidecar.details().isWallClock();
        return (isWeakFile || !sidecar.details().hasWeakTime()) && (addsZone || !repeats(sidecar, file));
    }
}
