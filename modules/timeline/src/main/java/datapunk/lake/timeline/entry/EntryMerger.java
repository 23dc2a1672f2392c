package datapunk.lake.timeline.entry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds what several sources state of one thing: a ride that a watch, a phone and a website recorded, a film in the
 * histories of a website and of the browser. The order of the entries does not matter. Photos are matched by {@link
 * PhotoMatcher}, and plays by {@link PlayMatcher}.
 */
public final class EntryMerger {
    /** Two products note one visit to a page within these milliseconds. Only workouts and sleep merge across more. */
    public static final long SAME_VISIT = 5_000;
    /** Share of the time of both recordings in which they overlap, if they are of one workout. */
    private static final double SAME_WORKOUT = 0.7;
    /** Who sleeps again within this time has had one night. */
    private static final long AWAKE = 3_600_000;

    /** Bounds the work for a flood of entries with one address at one time. */
    private static final int MAX_CANDIDATES = 200;

    private static final long QUARTER = 900_000;
    /** Clocks on earth differ from UTC by at most 14 hours; what is farther apart is never one thing. */
    private static final long FAR = 14 * 4 * QUARTER;

    /** The most telling sources of a workout; others follow. */
    private static final List<String> RECORDINGS =
            List.of("fit", "tcx", "apple.health", "samsung.health", "google.fit", "strava");

    private static final Comparator<Entry> ORDER =
            Comparator.comparingLong(Entry::start).thenComparing(Entry::source).thenComparing(Entry::id);

    private final List<List<Entry>> things = new ArrayList<>();
    /** The things that may be the same, latest last. */
    private final Map<String, List<List<Entry>>> alike = new HashMap<>();

    private EntryMerger() {}

    /** The things in the order of their start: for each all that states it, the most telling first. */
    public static List<List<Entry>> merge(List<Entry> entries) {
        var merger = new EntryMerger();
        entries.stream().sorted(ORDER).forEach(merger::add);
        merger.things.forEach(
                thing -> thing.sort(Comparator.comparingInt(EntryMerger::rank).thenComparing(ORDER)));
        return List.copyOf(merger.things);
    }

    private void add(Entry entry) {
        List<List<Entry>> candidates = alike.computeIfAbsent(likeness(entry), _ -> new ArrayList<>());
        int oldest = Math.max(0, candidates.size() - MAX_CANDIDATES);
        for (int i = candidates.size() - 1; i >= oldest && isNear(candidates.get(i), entry); i--) {
            if (candidates.get(i).stream().anyMatch(known -> isSame(known, entry))) {
                candidates.get(i).add(entry);
                return;
            }
        }
        List<Entry> thing = new ArrayList<>(List.of(entry));
        things.add(thing);
        candidates.add(thing);
    }

    private static boolean isNear(List<Entry> thing, Entry entry) {
        long apart = entry.start() - thing.getLast().start();
        return switch (entry.kind()) {
            case WORKOUT, SLEEP -> apart <= FAR || thing.getLast().end() + AWAKE >= entry.start();
            default -> apart <= SAME_VISIT;
        };
    }

    /** What things have in common that may be the same. */
    private static String likeness(Entry entry) {
        return switch (entry.kind()) {
            case WORKOUT, SLEEP -> entry.kind().code();
            case EVENT -> "event " + entry.title().strip();
            case WATCH, SEARCH, WEB_VISIT, APP_USE ->
                "page " + (entry.link().isEmpty() ? entry.id() : page(entry.link()));
            default -> "id " + entry.id();
        };
    }

    private static boolean isSame(Entry a, Entry b) {
        long apart = Math.abs(a.start() - b.start());
        return switch (a.kind()) {
            case WORKOUT ->
                Sport.of(a.title()).agreesWith(Sport.of(b.title()))
                        && a.overlap(b) >= SAME_WORKOUT * Math.max(1, Math.max(a.length(), b.length()));
            case SLEEP -> b.start() - a.end() <= AWAKE;
            case EVENT -> apart == 0 && a.end() == b.end();
            default -> !a.source().equals(b.source()) && apart <= SAME_VISIT;
        };
    }

    /** A web address without its scheme, {@code www}, fragment and last slash. */
    public static String page(String link) {
        String page = link.substring(link.indexOf("://") < 0 ? 0 : link.indexOf("://") + 3);
        page = page.startsWith("www.") ? page.substring(4) : page;
        int fragment = page.indexOf('#');
        page = fragment < 0 ? page : page.substring(0, fragment);
        return page.endsWith("/") ? page.substring(0, page.length() - 1) : page;
    }

    private static int rank(Entry entry) {
        return switch (entry.kind()) {
            case WORKOUT -> {
                int at = RECORDINGS.indexOf(entry.source());
                yield at < 0 ? RECORDINGS.size() : at;
            }
            case SLEEP -> 0;
            // What was seen or asked says more than that a page was open.
            case WATCH -> 0;
            case SEARCH -> 1;
            case WEB_VISIT -> 2;
            default -> 3;
        };
    }
}
