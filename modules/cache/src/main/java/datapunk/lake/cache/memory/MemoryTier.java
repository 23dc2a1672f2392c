package datapunk.lake.cache.memory;

import datapunk.lake.bus.cache.Explanation.Event;
import datapunk.lake.bus.cache.RegionStatus;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.QuestionRegion;
import datapunk.lake.cache.region.PutResult;
import datapunk.lake.cache.region.RegionConfig;
import datapunk.lake.cache.region.RemovalListener;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;

/**
 * All answers in memory, each in the region of its question, with counters and recent events. Whoever answers a user
 * calls {@link #get} first. If that finds nothing, they report the outcome with {@link #putFromRedis}, {@link
 * #putLoaded} or {@link #failed}. For one thread.
 */
public final class MemoryTier {
    private final Map<String, AnswerRegion> regionsByName = new LinkedHashMap<>();
    private final RecentEvents events = new RecentEvents();
    private final InstantSource clock;
    private long latest;

    /** Empty regions. @param regions settings of each {@link QuestionRegion} */
    public MemoryTier(List<RegionConfig> regions, InstantSource clock) {
        this.clock = clock;
        regions.forEach(config -> regionsByName.put(config.name(), new AnswerRegion(config, events, this::now)));
        for (QuestionRegion region : QuestionRegion.values()) {
            if (!regionsByName.containsKey(region.code())) {
                throw new IllegalArgumentException("The region " + region.code() + " is missing in " + regions);
            }
        }
    }

    /** Milliseconds since the epoch that never go back. */
    private long now() {
        latest = Math.max(latest, clock.millis());
        return latest;
    }

    private AnswerRegion region(Question question) {
        return region(question.region().code()).orElseThrow();
    }

    private Optional<AnswerRegion> region(String region) {
        return Optional.ofNullable(regionsByName.get(region));
    }

    /** Current settings of the region of a question. */
    public RegionConfig config(Question question) {
        return region(question).config();
    }

    /** Current settings of the region of this name, if there is one. */
    public Optional<RegionConfig> config(String region) {
        return region(region).map(AnswerRegion::config);
    }

    /** Settings of all regions, in order of display. */
    public List<RegionConfig> configs() {
        return regionsByName.values().stream().map(AnswerRegion::config).toList();
    }

    /** Changes the settings of a region. Cached answers stay, as far as the limit allows. */
    public void configure(RegionConfig config) {
        region(config.name()).orElseThrow().configure(config);
    }

    /** Sets whether answers are prefetched at the moment. While they are not, there is no staging area. */
    public void warming(boolean on) {
        regionsByName.values().forEach(answerRegion -> answerRegion.warming(on));
    }

    /** The answer for a user, if it is in memory. Counts the request. */
    public Optional<Answer> get(Question question) {
        return region(question).get(question);
    }

    /** The result, if it is in memory; counts nothing. */
    public Optional<Answer> peek(Question question) {
        return region(question).peek(question);
    }

    /** Whether an answer is in memory; counts nothing. */
    public boolean contains(Question question) {
        return entryStats(question).isPresent();
    }

    /** Figures of an answer in memory; counts nothing. */
    public Optional<RemovalListener.EntryStats> entryStats(Question question) {
        return region(question).entryStats(question);
    }

    /** Keeps an answer that was found in Redis for a user. @param millis time the original load took, if known */
    public void putFromRedis(Question question, Answer answer, OptionalDouble millis) {
        region(question).putFromRedis(question, answer, millis);
    }

    /**
     * Keeps an answer that was loaded from the database for a user.
     *
     * @param millis time the load took
     * @param valid whether it is still valid; otherwise it is only counted
     */
    public void putLoaded(Question question, Answer answer, double millis, boolean valid) {
        region(question).putLoaded(question, answer, millis, valid);
    }

    /** Counts a request that could not be answered. */
    public void failed(Question question) {
        region(question).failed();
    }

    /** Keeps a prefetched answer. @param why a sentence with figures */
    public PutResult putPrefetched(Question question, Answer answer, double millis, String why) {
        return region(question).putPrefetched(question, answer, millis, why);
    }

    /** Removes the answers that a commit affects. @return how many answers were removed */
    public int invalidate(Predicate<? super Question> affected, long generation) {
        return regionsByName.values().stream()
                .mapToInt(answerRegion -> answerRegion.invalidate(affected, generation))
                .sum();
    }

    /** State of all regions. */
    public List<RegionStatus> status() {
        return regionsByName.values().stream().map(AnswerRegion::status).toList();
    }

    /** State of one region, which must exist. */
    public RegionStatus status(String region) {
        return region(region).orElseThrow().status();
    }

    /** Totals of the last hour over all regions. */
    public RequestHistory.HourTotals lastHour() {
        return regionsByName.values().stream()
                .map(AnswerRegion::lastHour)
                .reduce(new RequestHistory.HourTotals(0, 0, 0), RequestHistory.HourTotals::plus);
    }

    /** Recent events of an answer, newest first. */
    public List<Event> events(Question question) {
        return events.of(question);
    }
}
