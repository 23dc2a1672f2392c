package datapunk.lake.model.kind;

import datapunk.lake.model.ElementNames;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.media.TakeoutAlbums;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Numbers of records by {@link RecordNoun}. It turns the counts of stored kinds into those that people are shown. */
public final class RecordCounts {
    /** In the result of the SQL function {@code stored_counts}: the photos and videos of the gallery. */
    public static final String PHOTOS = "#photos";

    /** In the same result: the audio files. */
    public static final String AUDIO = "#audio";

    private static final Set<String> MEDIA_FORMATS = Set.of("photo", "video", "sound");

    /** The kinds of which some records belong to another group, with the noun of these records. */
    private static final Map<ObservationKind, RecordNoun> PARTS = Map.of(
            ObservationKind.MEMORY, RecordNoun.ALBUM,
            ObservationKind.APP_USE, RecordNoun.CHECK_IN,
            ObservationKind.NOTE, RecordNoun.TRAVEL_NOTE,
            ObservationKind.DEVICE_STATE, RecordNoun.PLACE_STATE,
            ObservationKind.DOCUMENT, RecordNoun.PLACE_FILE);

    private final Map<RecordNoun, Long> counts = new EnumMap<>(RecordNoun.class);

    /** Counts the records of an imported file, from its counts by kind and its elements. */
    public static RecordCounts ofFile(
            String format, Map<String, Long> kinds, Map<String, Long> elements, Set<SelectableKind> without) {
        RecordCounts found = divide(kinds, kind -> elements.getOrDefault(namePart(kind), 0L), without);
        found.add(RecordNoun.POINT, -elements.getOrDefault(ElementNames.REPEATED_FIXES, 0L));
        if (found.counts.containsKey(RecordNoun.POINT)) {
            found.counts.remove(RecordNoun.ACTIVITY); // These are parts of the points.
        }
        if (MEDIA_FORMATS.contains(format)) {
            found.move(RecordNoun.PHOTO_RECORD, RecordNoun.MEDIA_FILE, Long.MAX_VALUE);
        }
        return found;
    }

    /** Counts what the pages show, from a result of {@code stored_counts} or the difference between two. */
    public static RecordCounts ofStored(Map<String, Long> stored, Set<SelectableKind> without) {
        RecordCounts found = ofFile("", stored, stored, without);
        found.counts.remove(RecordNoun.PHOTO_RECORD);
        if (!without.contains(ObservationKind.MEDIA)) {
            found.add(RecordNoun.PHOTO, stored.getOrDefault(PHOTOS, 0L));
            found.add(RecordNoun.AUDIO, stored.getOrDefault(AUDIO, 0L));
        }
        return found;
    }

    /** Counts what a removal takes, from its counts by kind. One of places takes only the notes about places, for example. */
    public static RecordCounts ofRemoval(Map<String, Long> kinds, Set<? extends SelectableKind> removed) {
        RecordCounts found = divide(kinds, kind -> removed.contains(selectPart(kind)) ? Long.MAX_VALUE : 0, Set.of());
        found.add(RecordNoun.MUSIC, kinds.getOrDefault(PlayKind.MUSIC.code(), 0L));
        found.add(RecordNoun.FILM, kinds.getOrDefault(PlayKind.FILMS.code(), 0L));
        return found;
    }

    /** Reads the counts of a response, in the form of {@link #toCodes}. */
    public static RecordCounts parse(Map<String, Object> codes) {
        var found = new RecordCounts();
        for (RecordNoun noun : RecordNoun.values()) {
            if (codes.get(noun.code()) instanceof Number count) {
                found.add(noun, count.longValue());
            }
        }
        return found;
    }

    private static RecordCounts divide(
            Map<String, Long> kinds, ToLongFunction<ObservationKind> countPart, Set<SelectableKind> without) {
        var found = new RecordCounts();
        kinds.forEach((code, count) -> ObservationKind.of(code).ifPresent(kind -> {
            RecordNoun partNoun = PARTS.get(kind);
            long part = partNoun == null ? 0 : Math.min(count, countPart.applyAsLong(kind));
            if (!without.contains(kind)) {
                found.add(RecordNoun.of(kind), count - part);
            }
            if (partNoun != null && !without.contains(selectPart(kind))) {
                found.add(partNoun, part);
            }
        }));
        return found;
    }

    private static String namePart(ObservationKind kind) {
        return kind == ObservationKind.MEMORY ? TakeoutAlbums.ELEMENT : ElementNames.PLACES + kind.code();
    }

    private static ObservationKind selectPart(ObservationKind kind) {
        return kind == ObservationKind.MEMORY ? ObservationKind.MEDIA : ObservationKind.PLACE;
    }

    /** Adds other counts to these. */
    public void add(RecordCounts others) {
        others.counts.forEach(this::add);
    }

    /** Counts as places what their removal would take. {@code stored_counts} misses the items that are judged one by one. */
    public void moveToPlaces(RecordCounts removal) {
        PARTS.forEach((kind, part) -> move(RecordNoun.of(kind), part, Math.max(0, removal.get(part) - get(part))));
    }

    private void move(RecordNoun from, RecordNoun to, long limit) {
        long moved = Math.min(get(from), limit);
        add(from, -moved);
        add(to, moved);
    }

    private void add(RecordNoun noun, long count) {
        if (counts.merge(noun, count, Long::sum) <= 0) {
            counts.remove(noun);
        }
    }

    /** The number of records with a noun. */
    public long get(RecordNoun noun) {
        return counts.getOrDefault(noun, 0L);
    }

    /** The counts by the codes of their nouns, in the order of the table, and without zeros. */
    public Map<String, Long> toCodes() {
        Map<String, Long> codes = new LinkedHashMap<>();
        counts.forEach((noun, count) -> codes.put(noun.code(), count));
        return codes;
    }
}
