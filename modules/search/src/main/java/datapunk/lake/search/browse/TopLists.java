package datapunk.lake.search.browse;

import datapunk.lake.bus.search.BrowseApi.TopList;
import datapunk.lake.bus.search.BrowseApi.TopRow;
import datapunk.lake.search.browse.ActivityScan.Activity;
import datapunk.lake.search.index.IndexSnapshot;
import datapunk.lake.search.index.RankedName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the names of records by their IDs, and loads the most frequent ones from the database. */
final class TopLists {
    private static final int ROWS = 25;

    /** Bounds the memory of one list. */
    private static final int MAX_NAMES = 200_000;

    private static final Comparator<NameCount> MOST_FIRST =
            Comparator.<NameCount>comparingInt(name -> -name.count).thenComparingLong(name -> name.id);

    private final Map<TopList, Map<Long, NameCount>> lists = new EnumMap<>(TopList.class);
    private final Set<TopList> omitted = EnumSet.noneOf(TopList.class);

    private static final class NameCount {
        private final long id;
        private final int doc;
        private int count;

        NameCount(long id, int doc) {
            this.id = id;
            this.doc = doc;
        }
    }

    void add(Activity record) {
        for (Long id : record.facts().names()) {
            TopList list = RankedName.findList(id);
            if (!omitted.contains(list)) {
                Map<Long, NameCount> names = lists.computeIfAbsent(list, _ -> new HashMap<>());
                names.computeIfAbsent(id, _ -> new NameCount(id, record.doc())).count++;
                if (names.size() > MAX_NAMES) {
                    omitted.add(list);
                    lists.remove(list);
                }
            }
        }
    }

    List<TopList> listOmitted() {
        return List.copyOf(omitted);
    }

    List<TopRow> loadRows(IndexSnapshot snapshot) throws IOException {
        List<NameCount> best = lists.values().stream()
                .flatMap(names -> names.values().stream().sorted(MOST_FIRST).limit(ROWS))
                .toList();
        Map<Long, RankedName> names = new HashMap<>();
        snapshot.load(
                best.stream().map(name -> name.doc).distinct().toList(),
                true,
                (_, item) -> RankedName.listFor(item).forEach(name -> names.put(name.computeId(), name)));
        List<TopRow> rows = new ArrayList<>();
        for (NameCount counted : best) {
            RankedName name = names.get(counted.id);
            if (name != null) {
                rows.add(new TopRow(
                        name.list(),
                        HexFormat.of().toHexDigits(counted.id),
                        name.name(),
                        name.detail(),
                        counted.count));
            }
        }
        return rows;
    }
}
