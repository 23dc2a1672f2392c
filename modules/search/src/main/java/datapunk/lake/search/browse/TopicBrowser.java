package datapunk.lake.search.browse;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.search.BrowseApi.ListRecords;
import datapunk.lake.bus.search.BrowseApi.Selection;
import datapunk.lake.bus.search.BrowseApi.TopRow;
import datapunk.lake.bus.search.BrowseApi.Topic;
import datapunk.lake.bus.search.BrowseApi.TopicRecords;
import datapunk.lake.bus.search.BrowseApi.TopicSummary;
import datapunk.lake.bus.search.BrowseApi.Topics;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.search.browse.ActivityScan.Activity;
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.Services;
import datapunk.lake.search.subject.CallerData;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Answers the calls of {@link BrowseApi}. */
public final class TopicBrowser {
    private static final Comparator<Position> ORDER =
            Comparator.comparingLong(Position::time).thenComparingLong(Position::version);

    private final CallerData data;

    /** A place in the list, which does not depend on the numbers of documents. */
    private record Position(long time, long version) {
        static Position parse(String cursor) {
            if (!cursor.matches("[0-9a-f]{32}")) {
                throw Fault.user("search-invalid", "Invalid cursor. Set `after` to the `next` of the previous page.")
                        .exception();
            }
            return new Position(
                    HexFormat.fromHexDigitsToLong(cursor, 0, 16), HexFormat.fromHexDigitsToLong(cursor, 16, 32));
        }

        String format() {
            return "%016x%016x".formatted(time, version);
        }
    }

    /** Browses the data of one request. */
    public TopicBrowser(CallerData data) {
        this.data = data;
    }

    /** Lists the topics that have a record. */
    public Topics listTopics() throws IOException {
        List<Topic> topics = new ArrayList<>();
        for (Topic topic : Topic.values()) {
            if (data.openIndex().exists(IndexedActivity.match(topic, Period.ALWAYS))) {
                topics.add(topic);
            }
        }
        return new Topics(topics, isIndexing());
    }

    /** Counts a selection. */
    public TopicSummary summarise(Selection selection) throws IOException {
        Optional<String> service = selection.service().map(Services::toCode);
        Map<LocalDate, Integer> days = new HashMap<>();
        Map<String, Integer> services = new TreeMap<>();
        var total = new AtomicInteger();
        var top = new TopLists();
        var scan = new ActivityScan(data, selection, same -> {
            Set<String> own = listServices(same);
            own.forEach(name -> services.merge(name, 1, Integer::sum));
            if (service.map(own::contains).orElse(true)) {
                total.incrementAndGet();
                top.add(same.getFirst());
                findDay(same.getFirst()).ifPresent(day -> days.merge(day, 1, Integer::sum));
            }
        });
        scan.run(Long.MAX_VALUE, () -> false);
        Map<String, Integer> dates = new TreeMap<>();
        days.forEach((day, count) -> dates.put(day.toString(), count));
        List<TopRow> rows = top.loadRows(data.openIndex().snapshot());
        return new TopicSummary(total.get(), dates, services, rows, top.listOmitted(), isIndexing());
    }

    /** Lists a page of a selection. */
    public TopicRecords listRecords(ListRecords request) throws IOException {
        Optional<String> service = request.selection().service().map(Services::toCode);
        Position after = request.after().map(Position::parse).orElse(new Position(Long.MAX_VALUE, 0));
        var latest = new TreeMap<Position, Integer>(ORDER.reversed());
        var scan = new ActivityScan(data, request.selection(), same -> {
            Activity record = same.getFirst();
            var position = new Position(record.time(), record.version());
            if (ORDER.compare(position, after) < 0
                    && service.map(listServices(same)::contains).orElse(true)) {
                latest.put(position, record.doc());
            }
            if (latest.size() > request.limit() + 1) {
                latest.pollLastEntry();
            }
        });
        scan.run(after.time(), () -> latest.size() > request.limit());
        Optional<String> next = Optional.empty();
        if (latest.size() > request.limit()) {
            latest.pollLastEntry();
            next = Optional.of(latest.lastKey().format());
        }
        return new TopicRecords(
                data.openIndex().loadHits(List.copyOf(latest.values()), data.asker()), next, isIndexing());
    }

    private Optional<LocalDate> findDay(Activity record) {
        return record.time() == FeedItem.NO_TIME
                ? Optional.empty()
                : Optional.of(LocalDate.ofInstant(
                        Instant.ofEpochMilli(record.time()), data.asker().zone()));
    }

    private static Set<String> listServices(List<Activity> same) {
        Set<String> services = HashSet.newHashSet(same.size());
        same.forEach(record -> services.add(record.facts().origin().service()));
        return services;
    }

    private boolean isIndexing() throws IOException {
        return !data.openIndex().snapshot().isCurrent();
    }
}
