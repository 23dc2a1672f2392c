package datapunk.lake.search.query;

import datapunk.lake.bus.media.DocumentId;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.search.text.Highlighter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The snippet of a result, and the page of a document or attachment that it is from. */
record Passage(SearchHit.Text text, Optional<SearchHit.Document> document) {
    /** Chooses between the item's own texts, of which the first is its body, and the pages of its files. */
    static Passage choose(FeedItem item, ItemId id, Highlighter highlighter, List<String> own) {
        if (item.files().isEmpty()) {
            return new Passage(highlighter.snippet(own), Optional.empty());
        }
        List<String> texts = new ArrayList<>(List.of(own.getFirst()));
        List<Optional<SearchHit.Document>> sources = new ArrayList<>(List.of(Optional.empty()));
        for (FeedItem.FileText file : item.files()) {
            int number = 0;
            for (String page : file.splitPages()) {
                var source = new SearchHit.Document(
                        new DocumentId(id, file.number()),
                        file.number() == 0 ? item.texts().title() : file.name(),
                        file.hasPages() ? Optional.of(++number) : Optional.empty());
                texts.add(page);
                sources.add(item.kind() == ObservationKind.MEDIA ? Optional.empty() : Optional.of(source));
            }
        }
        List<String> fallback = item.kind() == ObservationKind.DOCUMENT ? List.of(texts.get(1)) : own;
        return highlighter
                .findBest(texts)
                .map(best -> new Passage(best.passage(), sources.get(best.index())))
                .orElseGet(() -> new Passage(highlighter.snippet(fallback), Optional.empty()));
    }
}
