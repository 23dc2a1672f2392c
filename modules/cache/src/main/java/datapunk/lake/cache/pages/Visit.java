package datapunk.lake.cache.pages;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.view.Move;
import datapunk.lake.warming.view.Viewport;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Follows one user through the pages, and predicts the queries of the next click. For one thread. */
public final class Visit {
    /** A click makes fewer queries than this; the others are a program's. */
    private static final int MAX_STEP = 64;

    private static final int MAX_RECENT = 256;
    private static final int MAX_TRIP_DAYS = 31;
    /** A page requests its tiles this soon after its other results, milliseconds. */
    private static final long MAP_DELAY = 700;

    private static final long ACTIVE_MILLIS = 10 * 60_000;
    /** Added to the variant of a prediction that follows a change instead of a click. */
    private static final int AFTER_CHANGE = 8;

    private final Owner owner;
    private final Function<Question, Optional<Answer>> cached;
    private final List<Question> step = new ArrayList<>();
    /** The latest queries, and whether each was made more than once. */
    private final LinkedHashMap<Question, Boolean> recent = new LinkedHashMap<>(16, .75f, true);

    private @Nullable Viewport view;
    private @Nullable RouteLayer layer;
    private @Nullable Question today;
    private int day = Integer.MIN_VALUE;
    private int direction;
    private ZoneId zone = ZoneOffset.UTC;
    private long lastStep;
    private long sideMapUntil = Long.MIN_VALUE;

    /** A user who has done nothing yet, with a way to look at results in memory. */
    public Visit(Owner owner, Function<Question, Optional<Answer>> cached) {
        this.owner = owner;
        this.cached = cached;
    }

    /** Adds a query to the current click. */
    public void add(Question question) {
        if (step.size() < MAX_STEP) {
            step.add(question);
            recent.put(question, recent.containsKey(question));
            if (recent.size() > MAX_RECENT) {
                recent.pollFirstEntry();
            }
        }
    }

    /** Ends the current click, and returns what may follow, the most likely first. */
    public List<Prediction> endStep(long now) {
        List<Prediction> all = new ArrayList<>();
        Optional<VitalQuestions.Values> opened =
                findLast(VitalQuestions.Values.class, v -> v.kind().isEmpty() && length(v.dates()) == 1);
        if (opened.isPresent() || step.stream().anyMatch(Question.PlaceVisits.class::isInstance)) {
            sideMapUntil = now + MAP_DELAY;
        }
        opened.ifPresent(
                values -> predictAdjacentDays(values.dates().firstDay()).forEach(all::add));
        if (opened.isEmpty()) {
            step.stream().distinct().flatMap(this::predictFromAdjacentDiary).forEach(all::add);
        }
        findLast(Question.Life.class, Visit::isTrip)
                .ifPresent(trip -> predictTrip(trip).forEach(all::add));
        findLast(Question.Overview.class, _ -> true)
                .ifPresent(overview -> predictAfterStartPage(overview, now).forEach(all::add));
        predictMap(now).forEach(all::add);
        step.clear();
        lastStep = now;
        all.sort(Comparator.comparingDouble(Prediction::prior).reversed());
        return all;
    }

    /** What a user who was active lately may need after new data has arrived. */
    public List<Prediction> afterChange(long now) {
        if (now - lastStep > ACTIVE_MILLIS) {
            return List.of();
        }
        return Stream.concat(predictInvalidated(), predictToday(now))
                .map(p -> new Prediction(p.question(), p.rule(), p.variant() + AFTER_CHANGE, p.share()))
                .toList();
    }

    /** What can be predicted now that a result has been prefetched. */
    public List<Prediction> afterPrefetch(Question question) {
        return Stream.concat(
                        predictFromAdjacentDiary(question),
                        question.equals(today) ? predictDay(question, PageRule.TODAY) : Stream.of())
                .toList();
    }

    /** A click opens one page. Using only the last such query also bounds the work for a flood of them. */
    private <Q extends Question> Optional<Q> findLast(Class<Q> type, Predicate<Q> isWanted) {
        return step.reversed().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(isWanted)
                .findFirst();
    }

    private static boolean isTrip(Question.Life life) {
        return life.part() == LifePart.DIARY && length(life.period()) > 1 && length(life.period()) <= MAX_TRIP_DAYS;
    }

    private static long length(Period period) {
        return (long) period.endDay() - period.firstDay();
    }

    private Stream<Prediction> predictAdjacentDays(int opened) {
        if (opened != day) {
            direction = opened == day + 1 || opened == day - 1 ? opened - day : 0;
            day = opened;
        }
        return Stream.of(-1, 1).flatMap(this::predictAdjacentDay);
    }

    private Stream<Prediction> predictAdjacentDay(int by) {
        return predictDay(DayPage.diary(owner, day + by), by == direction ? PageRule.NEXT_DAY : PageRule.ADJACENT_DAY);
    }

    /** The diary of an adjacent day may arrive after the click that opened the day has ended. */
    private Stream<Prediction> predictFromAdjacentDiary(Question arrived) {
        return Stream.of(-1, 1)
                .filter(by -> day != Integer.MIN_VALUE && arrived.equals(DayPage.diary(owner, day + by)))
                .flatMap(this::predictAdjacentDay);
    }

    /** The diary of a day decides the other queries of its page, so without it only the diary can be predicted. */
    private Stream<Prediction> predictDay(Question diary, PageRule rule) {
        return Stream.concat(
                Stream.of(new Prediction(diary, rule)),
                days(diary).stream().flatMap(page -> Stream.concat(page.predictContent(rule), page.predictMap(rule))));
    }

    private List<DayPage> days(Question diary) {
        return cached.apply(diary).map(answer -> DayPage.of(owner, answer)).orElse(List.of());
    }

    private Stream<Prediction> predictTrip(Question diary) {
        List<DayPage> days = days(diary);
        return Stream.concat(
                days.stream()
                        .limit(1)
                        .flatMap(first -> Stream.concat(
                                first.predictContent(PageRule.FIRST_DAY_OF_TRIP),
                                first.predictMap(PageRule.FIRST_DAY_OF_TRIP))),
                days.stream().skip(1).flatMap(later -> later.predictContent(PageRule.DAY_OF_TRIP)));
    }

    private Stream<Prediction> predictAfterStartPage(Question.Overview overview, long now) {
        if (overview.zone().isEmpty()) {
            return Stream.of();
        }
        zone = ZoneId.of(overview.zone().orElseThrow());
        Stream<Prediction> towns = cached.apply(overview).stream().flatMap(life -> HomeTowns.predictTiles(owner, life));
        return Stream.concat(Stream.concat(predictToday(now), predictInvalidated()), towns);
    }

    private Stream<Prediction> predictToday(long now) {
        Question diary = DayPage.diary(owner, (int)
                LocalDate.ofInstant(Instant.ofEpochMilli(now), zone).toEpochDay());
        today = diary;
        return predictDay(diary, PageRule.TODAY);
    }

    private Stream<Prediction> predictInvalidated() {
        return recent.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(entry -> new Prediction(entry.getKey(), PageRule.INVALIDATED));
    }

    /** A browser requests only the tiles that it lacks, so the view is inferred from the one before. */
    private Stream<Prediction> predictMap(long now) {
        List<Question.Ways> tiles = step.stream()
                .filter(Question.Ways.class::isInstance)
                .map(Question.Ways.class::cast)
                .toList();
        if (tiles.isEmpty()) {
            return Stream.of();
        }
        var shown = RouteLayer.of(tiles.getLast());
        Viewport requested = tiles.stream()
                .filter(tile ->
                        tile.z() == tiles.getLast().z() && RouteLayer.of(tile).equals(shown))
                .map(tile -> new Viewport(tile.z(), tile.x(), tile.y(), tile.x(), tile.y()))
                .reduce(Viewport::union)
                .orElseThrow();
        boolean isSideMap = now <= sideMapUntil;
        Viewport before = view == null || isSideMap || !shown.equals(layer) ? requested : view;
        Move move = before.moveTo(requested);
        Viewport after = move == null ? before : before.afterMove(move, requested);
        view = after;
        layer = shown;
        return shown.predictMoves(after, isSideMap);
    }
}
