package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.scan.AudioScan;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.store.query.scan.ItemScan.Wanted;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.entry.Entry;
import datapunk.lake.timeline.entry.EntryMerger;
import datapunk.lake.timeline.entry.Play;
import datapunk.lake.timeline.entry.PlayMatcher;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** What happened in some time, each thing with all that states it. */
final class Things {
    /** A wall-clock time, or a time with an ambiguous zone, may be stored this much earlier or later, milliseconds. */
    static final long CONTEXT = 17 * 3_600_000L;

    private static final List<String> KINDS = ObservationKind.ENTRIES.stream()
            .filter(kind -> kind != ObservationKind.EVENT && kind != ObservationKind.MEDIA)
            .map(ObservationKind::code)
            .toList();

    private static final Comparator<Told> ORDER = Comparator.comparingLong(
                    (Told told) -> told.entry().start())
            .thenComparing(told -> told.entry().source())
            .thenComparingInt(told ->
                    told.details().chat().map(Details.ChatPosition::position).orElse(0))
            .thenComparing(told -> told.entry().id());

    private Things() {}

    /** The things that overlap a period in the order of their start, each with the most telling statement first. */
    static List<List<Told>> in(LakeSnapshot snapshot, Period period, Whereabouts whereabouts, EntryMemory budget) {
        List<Told> all = items(snapshot, period, whereabouts, budget);
        BackgroundItems.remove(snapshot, all);
        Set<String> ofOthers = snapshot.ofOthers(
                all.stream().map(told -> told.entry().source()).toList());
        all.removeIf(told -> ofOthers.contains(told.entry().source()));
        removeAmbiguousCopies(all);
        all.addAll(Placemarks.find(snapshot, period, widened(period), whereabouts, budget));
        all.addAll(Appointments.in(snapshot, period, whereabouts, budget));
        Map<Entry, List<Told>> byEntry = new HashMap<>();
        all.stream()
                .filter(told -> told.details().play().isEmpty())
                .forEach(told -> byEntry.put(told.entry(), List.of(told)));
        matchPlays(all).forEach(play -> byEntry.put(play.getFirst().entry(), play));
        Stream<List<Told>> things = EntryMerger.merge(List.copyOf(byEntry.keySet())).stream()
                .filter(thing -> overlaps(thing.getFirst(), period))
                .map(thing -> thing.stream()
                        .flatMap(entry -> Objects.requireNonNull(byEntry.get(entry)).stream())
                        .toList());
        return Stream.concat(things, photos(snapshot, period, whereabouts, budget).stream())
                .sorted(Comparator.comparing(List::getFirst, ORDER))
                .toList();
    }

    /** The plays of audio that start in a period, in no order, each with its most exact record first. */
    static List<List<Told>> audio(LakeSnapshot snapshot, Period period, ZoneId zone, EntryMemory budget) {
        return matchPlays(removeCopies(snapshot, readAudio(snapshot, period, zone, budget)))
                .filter(play -> period.contains(play.getFirst().entry().start()))
                .toList();
    }

    static List<Told> readAudio(LakeSnapshot snapshot, Period period, ZoneId zone, EntryMemory budget) {
        List<Told> all = new ArrayList<>();
        AudioScan.read(snapshot, widened(period), row -> {
            Told told = Told.of(row).convertedFrom(zone);
            budget.add(told.length());
            all.add(told);
        });
        return all;
    }

    /** Removes the records of audio that repeat another at a wrong time, and returns the list. */
    static List<Told> removeCopies(LakeSnapshot snapshot, List<Told> all) {
        if (all.stream().anyMatch(told -> told.entry().source().equals("spotify.account"))) {
            BackgroundItems.remove(snapshot, all);
        }
        removeAmbiguousCopies(all);
        return all;
    }

    private static Stream<List<Told>> matchPlays(List<Told> all) {
        var records = new IdentityHashMap<Play, Told>();
        // The rows are nearly in order already, which makes sorting them cheap.
        List<Play> plays = new ArrayList<>();
        for (Told told : all) {
            told.play().ifPresent(play -> {
                records.put(play, told);
                plays.add(play);
            });
        }
        return PlayMatcher.match(plays).stream()
                .map(play -> play.stream()
                        .map(record -> Objects.requireNonNull(records.get(record)))
                        .toList());
    }

    /** The thing that has an item, also if an earlier release returned its ID as an entry of its own. */
    static Optional<List<Told>> find(LakeSnapshot snapshot, ItemId id, ZoneId viewer) {
        return around(snapshot, id, 0, viewer)
                .filter(thing ->
                        thing.stream().anyMatch(told -> told.entry().id().equals(id.item())))
                .findFirst()
                .or(() -> PhotoFiles.find(snapshot, id).flatMap(photo -> shown(snapshot, photo, viewer)))
                .or(() -> around(snapshot, id, CONTEXT, viewer)
                        .filter(thing -> thing.stream().anyMatch(told -> isAt(told, id)))
                        .findFirst())
                .or(() -> findSuccessor(snapshot, id, viewer))
                .or(() -> BackgroundItems.find(snapshot, id));
    }

    /** The thing whose newer version has another ID or time. */
    private static Optional<List<Told>> findSuccessor(LakeSnapshot snapshot, ItemId id, ZoneId viewer) {
        return snapshot.rows("entry_successor", id.item(), ItemScan.time(id.time())).stream()
                .map(row -> new ItemId(ItemScan.millis(row, 1), row.getUUID(0)))
                .flatMap(newer -> around(snapshot, newer, newer.time() == id.time() ? 0 : CONTEXT, viewer)
                        .filter(thing -> thing.stream()
                                .anyMatch(told -> told.entry().id().equals(newer.item()))))
                .findFirst();
    }

    private static Optional<List<Told>> shown(LakeSnapshot snapshot, PhotoGroup photo, ZoneId viewer) {
        Told first = photo.items().getFirst();
        return around(snapshot, first.placedId(), CONTEXT, viewer)
                .filter(thing -> thing.getFirst().storedId().equals(first.storedId()))
                .findFirst();
    }

    private static boolean isAt(Told told, ItemId id) {
        return told.entry().id().equals(id.item())
                && (told.entry().start() == id.time()
                        || (told.entry().kind() != ObservationKind.EVENT
                                && told.storedId().equals(id)));
    }

    private static Stream<List<Told>> around(LakeSnapshot snapshot, ItemId id, long margin, ZoneId viewer) {
        if (!id.hasTime()) {
            return Stream.of();
        }
        var period = new Period(id.time() - margin, id.time() + margin + 1);
        try (var budget = new EntryMemory()) {
            return in(snapshot, period, new Whereabouts(snapshot, period, viewer), budget).stream();
        }
    }

    /** The photos and videos of a period, in no order. */
    static List<List<Told>> photos(LakeSnapshot snapshot, Period period, Whereabouts whereabouts, EntryMemory budget) {
        Period wide = widened(period);
        List<List<Told>> photos = Photos.around(RowSource.of(snapshot), wide, budget).stream()
                .filter(PhotoGroup::isShown)
                .map(PhotoGroup::items)
                .toList();
        Set<String> ofOthers = snapshot.ofOthers(
                photos.stream().map(photo -> photo.getFirst().entry().source()).toList());
        return photos.stream()
                .filter(photo -> photo.getFirst().hasTime())
                .filter(photo -> !ofOthers.contains(photo.getFirst().entry().source()))
                .filter(photo -> overlaps(photo.getFirst().entry(), wide))
                .map(photo ->
                        photo.stream().map(told -> told.converted(whereabouts)).toList())
                .filter(photo -> overlaps(photo.getFirst().entry(), period))
                .toList();
    }

    private static List<Told> items(LakeSnapshot snapshot, Period period, Whereabouts whereabouts, EntryMemory budget) {
        List<Told> all = new ArrayList<>();
        ItemScan.read(snapshot, Wanted.brief(widened(period), KINDS)).forEachRemaining(row -> {
            if (row.getOffsetDateTime(ItemScan.START) != null) {
                Told told = Told.of(row).converted(whereabouts);
                budget.add(told.length());
                all.add(told);
            }
        });
        return all;
    }

    private static void removeAmbiguousCopies(List<Told> all) {
        if (all.stream().allMatch(told -> told.details().alternatives().isEmpty())) {
            return;
        }
        Function<Told, ItemId> identify =
                told -> new ItemId(told.entry().start(), told.entry().id());
        Map<ItemId, List<Long>> alternatives = new HashMap<>();
        all.forEach(
                told -> alternatives.put(identify.apply(told), told.details().alternatives()));
        Set<ItemId> copies = AmbiguousCopies.match(alternatives).keySet();
        all.removeIf(told -> copies.contains(identify.apply(told)));
    }

    private static Period widened(Period period) {
        return new Period(period.from() - CONTEXT, period.to() + CONTEXT);
    }

    static boolean overlaps(Entry entry, Period period) {
        return overlaps(entry.start(), entry.end(), period);
    }

    static boolean overlaps(long start, long end, Period period) {
        return start < period.to() && (start >= period.from() || end > period.from());
    }
}
