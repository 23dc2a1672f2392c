package datapunk.lake.ingest.marks;

import datapunk.lake.bus.store.removal.MarkApi.Candidate;
import datapunk.lake.bus.store.removal.MarkApi.Identity;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What to look for while a file is read with options that were used before. */
final class EarlierPass {
    private final MarkedRecords found;
    private final Map<Identity, List<Candidate>> marks = new HashMap<>();
    private final RenamedChats renamed = new RenamedChats();
    private final List<DeletedLocations> periods = new ArrayList<>();
    private final Set<String> conversations = new HashSet<>();
    private boolean hasFound;

    EarlierPass(MarkedRecords found) {
        this.found = found;
    }

    void seek(Candidate mark, Optional<Feed> chatFeed) {
        if (mark.contexts().isEmpty()) {
            marks.computeIfAbsent(mark.identity(), _ -> new ArrayList<>()).add(mark);
        } else {
            renamed.seek(mark, chatFeed.orElseThrow());
        }
    }

    void seek(DeletedLocations period) {
        periods.add(period);
    }

    boolean isNeeded() {
        return !marks.isEmpty() || renamed.isSeeking() || !periods.isEmpty();
    }

    void add(RecordAnchor anchor, SourceRecord record) {
        periods.forEach(period -> period.add(anchor, record));
        if (record instanceof ItemRecord item) {
            renamed.add(anchor, item);
            if (!marks.isEmpty()) {
                match(MarkedRecords.identify(item), anchor);
                item.parent()
                        .filter(key -> item.kind().isInConversation() && conversations.add(key))
                        .ifPresent(key -> match(new Identity(ItemRecord.id(item.feed(), key), Long.MIN_VALUE), anchor));
            }
        }
    }

    private void match(Identity identity, RecordAnchor anchor) {
        marks.getOrDefault(identity, List.of()).forEach(mark -> report(mark, anchor));
    }

    private void report(Candidate mark, RecordAnchor anchor) {
        hasFound = true;
        found.add(mark, anchor);
    }

    /** Ends the pass, and returns whether it has found anything. */
    boolean finish() {
        periods.forEach(DeletedLocations::flush);
        renamed.finish(this::report);
        return hasFound || !periods.stream().allMatch(DeletedLocations::isEmpty);
    }
}
