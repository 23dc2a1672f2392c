package datapunk.lake.search.query;

import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.text.Highlighter;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;

/** The photos that a caller may read and that pass the filters of a search, whatever its words. */
public final class PhotoCandidates {
    /** Leaves room for assets that the lake does not show, such as hidden ones and those of partners. */
    private static final int UNFILTERED_SIZE = 250;

    /** The most that Immich lists. */
    private static final int FILTERED_SIZE = 1_000;

    private final SearchRequest request;
    private final Matcher matcher;
    private final Query constraints;
    private final String subject;

    PhotoCandidates(SearchRequest request, Matcher matcher, Query constraints, String subject) {
        this.request = request;
        this.matcher = matcher;
        this.constraints = constraints;
        this.subject = subject.strip();
    }

    /**
     * The request to Immich; empty without a subject or without candidates. Immich does not know the lake's places and
     * people, so every filter becomes the period of the photos that pass it, with a day's margin for time zones.
     */
    public Optional<ImmichApi.SearchPhotos> plan(Optional<String> language) throws IOException {
        if (subject.isEmpty()) {
            return Optional.empty();
        }
        var times = new LongSummaryStatistics();
        forEach((_, columns, _) -> {
            long time = columns.time(0);
            if (time != FeedItem.NO_TIME) {
                times.accept(time);
            }
        });
        if (times.getCount() == 0) {
            return Optional.empty();
        }
        boolean isFiltered = !(constraints instanceof MatchAllDocsQuery)
                || !matcher.filter().period().matchesAll()
                || !matcher.filter().places().isEmpty();
        Period taken = isFiltered ? new Period(times.getMin() - Fix.DAY, times.getMax() + Fix.DAY) : Period.ALWAYS;
        return Optional.of(new ImmichApi.SearchPhotos(
                request.owner(), subject, language, taken, isFiltered ? FILTERED_SIZE : UNFILTERED_SIZE));
    }

    /** Whether the index is behind, so that some photos may be missing among the candidates. */
    public boolean isIndexing() {
        return !matcher.snapshot().isCurrent();
    }

    /** Loads the first of these photos that are candidates, in the same order. */
    public List<SearchHit> load(List<ItemId> ranked) throws IOException {
        Set<ItemId> wanted = Set.copyOf(ranked);
        Map<ItemId, Candidate> found = new HashMap<>();
        forEach((doc, columns, _) -> {
            FeedApi.ItemKey key = columns.key();
            ItemId id = new ResultId(key.start(), key.id()).toItemId();
            if (wanted.contains(id)) {
                found.put(id, new Candidate(doc, 0, 0, 0, SearchHit.Match.MEANING));
            }
        });
        var plain = new Highlighter(Set.of(), Set.of(), List.of());
        boolean showsPlaces = request.allowed().contains(KindGroup.PLACES);
        return new Hits(matcher.snapshot(), matcher.filter().period(), plain, showsPlaces, request.zone())
                .of(ranked.stream()
                        .flatMap(id -> Stream.ofNullable(found.get(id)))
                        .limit(request.page().limit())
                        .toList());
    }

    private void forEach(Matcher.Visitor visitor) throws IOException {
        matcher.forEach(
                new BooleanQuery.Builder()
                        .add(Documents.ofStream(FeedApi.PHOTOS), BooleanClause.Occur.FILTER)
                        .add(constraints, BooleanClause.Occur.FILTER)
                        .build(),
                visitor);
    }
}
