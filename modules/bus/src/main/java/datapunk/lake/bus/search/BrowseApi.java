package datapunk.lake.bus.search;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions.Listening;
import datapunk.lake.bus.store.Period;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The calls of {@code search} that count and list the records of one topic. What several sources have counts once. */
public final class BrowseApi {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Returns the topics of which the caller may read a record. */
    public static final Call<ListTopics, Topics> TOPICS = new Call<>("search.topics.list", DEADLINE);

    /** Counts some records of a topic by day and service, and returns their top lists. */
    public static final Call<Selection, TopicSummary> SUMMARISE = new Call<>("search.topic.summarise", DEADLINE);

    /** Returns one page of those records, the latest first; fault {@code search-invalid} for a wrong cursor. */
    public static final Call<ListRecords, TopicRecords> LIST = new Call<>("search.topic.list", DEADLINE);

    /** Returns the store's answer to the same question, only faster. The rights to it must have been checked. */
    public static final Call<Listening, IndexedAnswer> RANK_PLAYS = new Call<>("search.plays.rank", DEADLINE);

    private BrowseApi() {}

    /** An answer, or none if the store has to give it, as when the index is behind. */
    public record IndexedAnswer(Optional<Answer> answer) implements BusMessage {}

    /** The kinds of data that share one page. */
    public enum Topic {
        MUSIC,
        FILMS,
        WEB,
        POSTS,
        NOTES,
        APPOINTMENTS,
        TASKS,
        PURCHASES,
        APPS
    }

    /** What a top list ranks. */
    public enum TopList {
        ARTISTS,
        TRACKS,
        SHOWS,
        TITLES,
        CHANNELS,
        SITES,
        SEARCHES
    }

    /** Requests the topics. */
    public record ListTopics(Asker asker) implements BusMessage {}

    /** The topics that have records, and whether the index is behind. */
    public record Topics(List<Topic> topics, boolean indexing) implements BusMessage {}

    /** The records of a topic in a period, optionally only those of one service or of one {@link TopRow}. */
    public record Selection(Asker asker, Topic topic, Period period, Optional<String> service, Optional<Long> row)
            implements BusMessage {}

    /**
     * The figures of a selection.
     *
     * @param total includes records without a date
     * @param services what the total would be for each service
     * @param omitted the top lists that have too many different names to be counted
     */
    public record TopicSummary(
            int total,
            Map<String, Integer> days,
            Map<String, Integer> services,
            List<TopRow> top,
            List<TopList> omitted,
            boolean indexing)
            implements BusMessage {}

    /** One name in a top list. The detail of a track is its artist. */
    public record TopRow(TopList list, String id, String name, String detail, int count) {}

    /** Requests a page. {@code after} is the {@code next} of the previous one. */
    public record ListRecords(Selection selection, int limit, Optional<String> after) implements BusMessage {}

    /** One page of records. */
    public record TopicRecords(List<TopicRecord> results, Optional<String> next, boolean indexing)
            implements BusMessage {}

    /**
     * A record in the list of a topic.
     *
     * @param localTime the start of an appointment as HH:mm, or empty if it lasts all day
     * @param lines the beginning of the text of an appointment, note or task, line by line
     */
    public record TopicRecord(
            @JsonField(inline = true) SearchHit hit,

            @JsonField(value = "local_time", omitEmpty = true)
            String localTime,

            @JsonField(omitEmpty = true) List<String> lines) {}
}
