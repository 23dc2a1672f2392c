package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.kind.KindGroup;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Filters by place, time, kind and person. */
class FiltersIT extends QueryTestCase {
    @Test
    void aPlaceMeansWhereTheUserWasAtTheTime() {
        SearchResults searches = lake.search(automatic("searches in Japan"));
        assertEquals(List.of("train timetable", "best ramen shinjuku"), SearchLake.titles(searches));
        assertEquals(
                List.of("kind=search", "place=Japan"),
                searches.filters().stream()
                        .map(one -> one.type() + "=" + one.value())
                        .toList());
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("searches in Denmark")));
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("kind:search in:dk")));
        assertEquals(
                Set.of("best ramen shinjuku", DINNER), Set.copyOf(lake.titles(automatic("\"ramen\" in Tokyo 2019"))));
        assertEquals(List.of("Great Buddha"), lake.titles(automatic("at Great Buddha")));
        assertEquals(List.of(), lake.search(automatic("ramen in Peru")).filters());
        assertEquals(List.of(), lake.search(words("searches in Japan")).filters());
        assertEquals(
                List.of(),
                lake.search(automatic("ramen in Japan").allowed(KindGroup.WEB)).filters());
        assertEquals("search-invalid", refusal(automatic("ramen in:Japan").allowed(KindGroup.WEB)));
    }

    @Test
    void timeKindAndPersonFilter() {
        assertEquals(List.of(DINNER), lake.titles(automatic("emails from maren")));
        assertEquals(
                List.of(DINNER),
                lake.titles(words("").filters(new Filters(Period.ALWAYS, List.of("mail"), "Holt", ""))));
        assertEquals(List.of(TOWER, CAFE), lake.titles(automatic("emails since 2021")));
        assertEquals(List.of(TOWER), lake.titles(automatic("emails 2021").zone("America/New_York")));
        assertEquals(List.of("Dentist"), lake.titles(automatic("2022").zone("America/New_York")));
        assertEquals(
                Optional.of(LocalDate.of(2022, 1, 1)),
                first(words("dentist").zone("America/New_York")).date());
        assertEquals(
                Map.of(2019, 2L, 2020, 1L, 2021, 2L),
                lake.search(automatic("emails")).counts().years());
        assertEquals("search-invalid", refusal(automatic("kind:soup")));
    }
}
