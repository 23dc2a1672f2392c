package datapunk.lake.search.index;

import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.PlaceRecords;
import datapunk.lake.model.media.TakeoutAlbums;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The kinds of results. Each has a number, and a set of them is a bit mask. */
public final class Kinds {
    /** The source of derived places and trips, and of the user's notes. */
    public static final String LAKE = "lake";

    /** Every kind. */
    public static final long ALL = -1;

    private static final List<ObservationKind> ITEMS = Arrays.stream(ObservationKind.values())
            .filter(kind ->
                    !kind.isMeasured() && kind != ObservationKind.FIX && kind != ObservationKind.ACTIVITY_SAMPLE)
            .toList();

    /** The kinds of items that are indexed. */
    static final Set<ObservationKind> FOLLOWED = Set.copyOf(ITEMS);

    /** The codes by number. */
    public static final List<String> CODES = Stream.concat(ITEMS.stream().map(ObservationKind::code), Stream.of("trip"))
            .toList();

    /** The number of the kind {@code trip}. */
    public static final int TRIP = ITEMS.size();

    /** The filter for plays of audio. They have a number of their own, but their kind is {@code watch}. */
    public static final String LISTENING = "listening";

    /** The filter for the other records of the kind {@code watch}. */
    public static final String FILMS = "films";

    /** How many numbers there are. */
    public static final int COUNT = TRIP + 5 + PlaceRecords.KINDS.size();

    private static final int AUDIO = TRIP + 1;

    /** Albums have the kind {@code memory}, but belong to photos. */
    private static final int ALBUM = TRIP + 2;

    /** Documents that may reveal places, which only a caller with both groups reads. */
    private static final int WITH_POSITIONS = TRIP + 3;

    /** A second number of purchases. Nothing gets it, but stored indexes have it for those from Google. */
    private static final int FORMER_PURCHASE = TRIP + 4;

    /** The first of the numbers for {@link PlaceRecords}, which keep their kinds but belong to places. */
    private static final int ABOUT_PLACES = TRIP + 5;

    private Kinds() {}

    /** The code of the kind with a number. */
    public static String code(int number) {
        if (number >= ABOUT_PLACES) {
            return PlaceRecords.KINDS.get(number - ABOUT_PLACES).code();
        }
        if (number == WITH_POSITIONS) {
            return ObservationKind.DOCUMENT.code();
        }
        if (number == FORMER_PURCHASE) {
            return ObservationKind.PURCHASE.code();
        }
        if (number == ALBUM) {
            return ObservationKind.MEMORY.code();
        }
        return number == AUDIO ? ObservationKind.WATCH.code() : CODES.get(number);
    }

    /** The number of a record's kind. */
    public static int of(FeedItem item) {
        if (TakeoutAlbums.isAlbum(item.kind(), item.feed())) {
            return ALBUM;
        }
        if (item.isAboutPlaces()) {
            return ABOUT_PLACES + PlaceRecords.KINDS.indexOf(item.kind());
        }
        if (item.mayRevealPlaces()) {
            return WITH_POSITIONS;
        }
        if (item.isAudio()) {
            return AUDIO;
        }
        return item.kind() == ObservationKind.MEMORY && item.feed().equals(LAKE) ? TRIP : ITEMS.indexOf(item.kind());
    }

    /** The kinds of some groups. */
    public static long of(Collection<KindGroup> groups) {
        long aboutPlaces = toMask(IntStream.range(ABOUT_PLACES, COUNT));
        long places = groups.contains(KindGroup.PLACES) ? (1L << TRIP) | aboutPlaces : 0;
        long albums = groups.contains(KindGroup.PHOTOS) ? 1L << ALBUM : 0;
        long purchases = groups.contains(KindGroup.MONEY) ? 1L << FORMER_PURCHASE : 0;
        long positions = places != 0 && groups.contains(KindGroup.DOCUMENTS) ? 1L << WITH_POSITIONS : 0;
        return KindGroup.kinds(groups).stream()
                .filter(FOLLOWED::contains)
                .mapToLong(kind -> mask(ITEMS.indexOf(kind)))
                .reduce(places | albums | purchases | positions, (a, b) -> a | b);
    }

    /** The kinds that the code of a kind or of a group stands for; none if it is neither. */
    public static long of(String code) {
        if (code.equals(FILMS)) {
            return 1L << ITEMS.indexOf(ObservationKind.WATCH);
        }
        if (code.equals(KindGroup.DOCUMENTS.code())) {
            return of(List.of(KindGroup.DOCUMENTS)) | (1L << WITH_POSITIONS);
        }
        if (code.equals(LISTENING)) {
            return 1L << AUDIO;
        }
        return CODES.contains(code)
                ? toMask(IntStream.range(0, COUNT).filter(number -> code(number).equals(code)))
                : of(KindGroup.of(code).stream().toList());
    }

    private static long toMask(IntStream numbers) {
        return numbers.mapToLong(number -> 1L << number).sum();
    }

    private static long mask(int number) {
        return (1L << number) | (CODES.get(number).equals(code(AUDIO)) ? 1L << AUDIO : 0);
    }
}
