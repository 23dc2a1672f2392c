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
import datapunk.lake.search.index.IndexedActivity;
import datapunk.lake.search.index.Services;
import datapunk.lake.search.subject.Activity;
import datapunk.lake.search.subject.ActivityScan;
import datapunk.lake.search.subject.CallerData;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
        var days = new DayCounts(data.asker().zone());
        Map<String, int[]> counts = new HashMap<>();
        int[] total = new int[1];
        var top = new TopLists();
        var scan = new ActivityScan(data, selection, same -> {
            if (isSkipped(selection, same.getFirst())) {
                return;
            }
            for (int i = 0; i < same.size(); i++) {
                String own = same.get(i).facts().origin().service();
                if (i == 0 || indexOfService(same, own) == i) {
                    counts.computeIfAbsent(own, _ -> new int[1])[0]++;
                }
            }
            if (service.isEmpty() || indexOfService(same, service.get()) >= 0) {
                total[0]++;
                top.add(same.getFirst());
                days.add(same.getFirst().start());
            }
        });
        scan.readDated(_ -> true);
        scan.readUndated();
        Map<String, Integer> services = new TreeMap<>();
        counts.forEach((name, count) -> services.put(name, count[0]));
        List<TopRow> rows = top.loadRows(data.openIndex().snapshot());
        return new TopicSummary(total[0], days.toDates(), services, rows, top.listOmitted(), isIndexing());
    }

    /** Lists a page of a selection. */
    public TopicRecords listRecords(ListRecords request) throws IOException {
        Optional<String> service = request.selection().service().map(Services::toCode);
        Position after = request.after().map(Position::parse).orElse(new Position(Long.MAX_VALUE, 0));
        var latest = new TreeMap<Position, Integer>(ORDER.reversed());
        var scan = new ActivityScan(data, request.selection(), same -> {
            Activity record = same.getFirst();
            var position = new Position(record.start(), record.version());
            if (ORDER.compare(position, after) < 0
                    && !isSkipped(request.selection(), record)
                    && (service.isEmpty() || indexOfService(same, service.get()) >= 0)) {
                latest.put(position, record.doc());
            }
            if (latest.size() > request.limit() + 1) {
                latest.pollLastEntry();
            }
        });
        scan.readPage(after.time(), () -> latest.size() > request.limit());
        Optional<String> next = Optional.empty();
        if (latest.size() > request.limit()) {
            latest.pollLastEntry();
            next = Optional.of(latest.lastKey().format());
        }
        return new TopicRecords(
                data.openIndex().loadRecords(List.copyOf(latest.values()), data.asker()), next, isIndexing());
    }

    private static boolean isSkipped(Selection selection, Activity record) {
        return selection.topic() == Topic.MUSIC && record.start() != FeedItem.NO_TIME && record.isSkipped();
    }

    private static int indexOfService(List<Activity> same, String service) {
        for (int i = 0; i < same.size(); i++) {
            if (same.get(i).facts().origin().service().equals(service)) {
                return i;
            }
        }
        return -1;
    }

    private boolean isIndexing() throws IOException {
        return !data.openIndex().snapshot().isCurrent();
    }
}
