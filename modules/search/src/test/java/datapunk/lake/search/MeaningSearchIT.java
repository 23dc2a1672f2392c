package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.search.MatchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.model.kind.KindGroup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Search by meaning, hybrid ranking and similar records. */
class MeaningSearchIT extends QueryTestCase {
    @Test
    void meaningFindsWhatSharesNoWord() {
        assertEquals(List.of(), lake.titles(words("place to sleep")));
        for (Request request :
                List.of(automatic("place to sleep"), automatic("place to sleep").mode(Mode.MEANING))) {
            assertEquals(BOOKING, first(request).title().value());
            assertEquals(SearchHit.Match.MEANING, first(request).match());
        }
        assertEquals(SearchHit.Match.BOTH, first(automatic("hotel booking")).match());
        assertEquals(SearchHit.Match.BOTH, first(automatic("hotle")).match());
        assertEquals(List.of(), lake.titles(automatic("asdfgh")));
        assertEquals(List.of(), lake.titles(automatic("%")));
        assertFalse(lake.titles(automatic("place to sleep -breakfast").mode(Mode.MEANING))
                .contains(BOOKING));
        assertEquals(
                Set.of("search"),
                lake.search(automatic("place to sleep").mode(Mode.MEANING).allowed(KindGroup.WEB))
                        .counts()
                        .kinds()
                        .keySet());
    }

    @Test
    void aSelectionTakesAMatchByMeaningOnlyByItsId() {
        for (Request request :
                List.of(automatic("place to sleep"), automatic("place to sleep").mode(Mode.MEANING))) {
            int results = (int) lake.search(request).counts().total();
            MatchApi.FoundItems unseen = select(request, List.of());
            assertEquals(List.of(), unseen.items());
            assertEquals(results, unseen.preview().stays().get("meaning"));

            ItemId ticked = ItemId.parse(first(request).id()).orElseThrow();
            MatchApi.FoundItems seen = select(request, List.of(ticked));
            assertEquals(
                    List.of(ticked),
                    seen.items().stream().map(SelectionApi.SelectedItem::id).toList());
            assertEquals(1, seen.preview().includes().get("meaning"));
        }
    }

    private MatchApi.FoundItems select(Request request, List<ItemId> ids) {
        SearchRequest search = request.build();
        var limits = new MatchApi.Limits(List.of(), Set.of(), true, true);
        return lake.ask(
                MatchApi.FIND,
                new MatchApi.FindItems(
                        search.owner(), Optional.of(search), Optional.empty(), ids, limits, search.zone()));
    }

    @Test
    void automaticModeWeighsAMatchByHowMuchOfTheQueryItHas() {
        // The word is beyond the embedded part of its email, and another text is about trains.
        assertEquals(
                List.of(DINNER, "train timetable"),
                lake.titles(automatic("station")).subList(0, 2));
        assertEquals(
                "train timetable",
                first(automatic("railway departure schedule arrival platform corner"))
                        .title()
                        .value());
    }

    @Test
    void hybridIsTheDefaultOnlyForLanguagesThatTheModelKnows() {
        Map<String, Mode> modes = Map.of(
                "hotel booking", Mode.HYBRID,
                "red hat", Mode.HYBRID,
                "Strom", Mode.WORDS,
                "wo ist die Quittung", Mode.WORDS,
                "где гостиница", Mode.WORDS,
                "東京", Mode.WORDS);
        modes.forEach((query, mode) ->
                assertEquals(mode, lake.search(automatic(query)).mode(), query));
    }

    @Test
    void moreLikeThisLeavesOutTheOriginalAndRespectsKinds() {
        String id = first(words("shinjuku").allowed(KindGroup.WEB)).id();
        for (Request request : List.of(automatic("").like(id), words("").like(id))) {
            List<String> similar = lake.titles(request.allowed(KindGroup.WEB));
            assertEquals("ramen in japan", similar.getFirst());
            assertFalse(similar.contains("best ramen shinjuku"));
        }
        assertEquals("record-unknown", refusal(automatic("").like(id).allowed(KindGroup.MAIL)));
        assertEquals(
                "record-unknown",
                refusal(Request.automatic(lake.newAccount(), "").like(id)));
    }
}
