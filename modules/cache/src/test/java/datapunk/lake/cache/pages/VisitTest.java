package datapunk.lake.cache.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class VisitTest {
    private static final Owner OWNER = new Owner(1);
    private static final int DAY = (int) LocalDate.of(2025, 3, 29).toEpochDay();
    private static final long NOW = (DAY * Fix.DAY) + 3_600_000;
    private static final String ZONE = "Europe/Berlin";
    private static final String SHORT_DAY = """
            {"diary": [{"date": "2025-03-30", "start": "2025-03-29T23:00:00Z", "end": "2025-03-30T22:00:00Z",
             "zone": "Europe/Berlin", "stays": [{"lon": 13.4, "lat": 52.5}], "moves": []}]}""";
    private static final Question ENTRIES = new EntryQuestions.Entries(
            OWNER, new Period(((DAY + 1) * Fix.DAY) - 3_600_000, ((DAY + 2) * Fix.DAY) - 7_200_000), ZONE);

    private final Map<Question, Answer> memory = new HashMap<>();
    private final Visit visit = new Visit(OWNER, question -> Optional.ofNullable(memory.get(question)));

    private void keep(Question question, String json) {
        memory.put(
                question, new Answer(Body.wrap(json.getBytes(StandardCharsets.UTF_8)), "application/json", false, 1));
    }

    private Map<Question, PageRule> click(Question... questions) {
        List.of(questions).forEach(visit::add);
        return rules(visit.endStep(NOW));
    }

    private static Map<Question, PageRule> rules(List<Prediction> predictions) {
        return predictions.stream()
                .collect(Collectors.toMap(Prediction::question, Prediction::rule, (first, _) -> first));
    }

    private static Question values(int day) {
        return new VitalQuestions.Values(
                OWNER, Optional.empty(), Period.days(day, day + 1), VitalQuestions.Interval.DAY, ZONE);
    }

    private static Question tile(int z, int x, int y) {
        return new Question.Ways(OWNER, z, x, y, Period.ALWAYS, Optional.empty());
    }

    @Test
    void theNextDayHasTheSpanAndTheMapOfItsDiary() {
        keep(DayPage.diary(OWNER, DAY + 1), SHORT_DAY);
        assertEquals(PageRule.ADJACENT_DAY, click(values(DAY)).get(ENTRIES));
        click(values(DAY - 1));

        Map<Question, PageRule> next = click(values(DAY));

        assertEquals(PageRule.NEXT_DAY, next.get(ENTRIES));
        assertEquals(PageRule.NEXT_DAY, next.get(tile(13, 4400, 2687)));
        assertEquals(PageRule.NEXT_DAY, next.get(DayPage.diary(OWNER, DAY + 2)));
        assertEquals(PageRule.ADJACENT_DAY, next.get(DayPage.diary(OWNER, DAY - 1)));
    }

    @Test
    void aDiaryThatArrivesAfterTheClickStillLeadsToItsDay() {
        Question next = DayPage.diary(OWNER, DAY + 1);
        assertEquals(2, click(values(DAY)).size());
        keep(next, SHORT_DAY);

        assertEquals(PageRule.ADJACENT_DAY, rules(visit.afterPrefetch(next)).get(ENTRIES));
        assertEquals(PageRule.ADJACENT_DAY, click(next).get(ENTRIES));
        assertEquals(List.of(), visit.afterPrefetch(DayPage.diary(OWNER, DAY + 2)));
    }

    @Test
    void aTripLeadsToItsDays() {
        var trip = new Question.Life(OWNER, LifePart.DIARY, Period.days(DAY + 1, DAY + 4), 1000, Optional.empty());
        keep(trip, SHORT_DAY);
        assertEquals(PageRule.FIRST_DAY_OF_TRIP, click(trip).get(ENTRIES));
    }

    @Test
    void aFloodOfTripsAndDaysCountsAsOneOfEach() {
        for (int i = 0; i < 1_000; i++) {
            var trip =
                    new Question.Life(OWNER, LifePart.DIARY, Period.days(DAY + i, DAY + i + 4), 1000, Optional.empty());
            keep(trip, SHORT_DAY);
            visit.add(trip);
            visit.add(values(DAY + i));
        }
        assertEquals(
                1,
                visit.endStep(NOW).stream()
                        .filter(p -> p.question().equals(ENTRIES))
                        .count());
    }

    @Test
    void theStartPageLeadsToTodayInTheViewersZoneAndThenToItsContent() {
        Question today = DayPage.diary(OWNER, DAY + 1);
        visit.add(new Question.Overview(OWNER, Optional.of(ZONE)));
        assertEquals(Map.of(today, PageRule.TODAY), rules(visit.endStep(NOW + (22 * 3_600_000))));
        keep(today, SHORT_DAY);
        assertEquals(PageRule.TODAY, rules(visit.afterPrefetch(today)).get(ENTRIES));
    }

    @Test
    void theStartPageLeadsToTheTownsWithMostNights() {
        var overview = new Question.Overview(OWNER, Optional.of(ZONE));
        keep(overview, """
                {"life": {"towns": [{"lon": -9.14, "lat": 38.71}, {"lon": 13.4, "lat": 52.5}],
                 "nights": [[1, 20], [-1, 400], [0, 9], [1, 20]]}}""");

        Map<Question, PageRule> next = click(overview);

        assertEquals(PageRule.HOME_TOWN, next.get(tile(13, 4400, 2687)));
        assertEquals(PageRule.HOME_TOWN, next.get(tile(5, 17, 10)));
        assertFalse(next.containsKey(tile(5, 15, 12)));
        keep(overview, "{\"life\": null}");
        assertFalse(click(overview).containsValue(PageRule.HOME_TOWN));
    }

    @Test
    void aChangeReloadsWhatAnActiveUserHasRequestedTwice() {
        var summary = new Question.Summary(OWNER);
        click(summary, ENTRIES);
        click(summary);
        assertEquals(
                Set.of(summary, DayPage.diary(OWNER, DAY)),
                rules(visit.afterChange(NOW + 60_000)).keySet());
        assertEquals(List.of(), visit.afterChange(NOW + 3_600_000));
    }

    @Test
    void theViewKeepsItsSizeWhenAPanRequestsOnlyItsEdge() {
        click(tile(10, 500, 300), tile(10, 503, 302));

        Map<Question, PageRule> next = click(tile(10, 504, 301));

        assertEquals(PageRule.PAN, next.get(tile(10, 505, 302)));
        assertEquals(PageRule.ZOOM_IN, next.get(tile(11, 1005, 603)));
        assertEquals(PageRule.ZOOM_OUT, next.get(tile(9, 251, 150)));
        assertFalse(next.containsKey(tile(10, 499, 301)));
    }

    @Test
    void onlyTilesThatExistArePredicted() {
        assertEquals(5, click(tile(0, 0, 0)).size());
        assertTrue(click(tile(13, 0, 8_191)).keySet().stream()
                .map(Question.Ways.class::cast)
                .allMatch(tile -> tile.z() <= 13 && tile.x() >= 0 && tile.y() >> tile.z() == 0));
        assertEquals(Map.of(), click(tile(12, 0, 0), tile(12, 4000, 4000)));
    }
}
