package datapunk.lake.store.query;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.store.consumer.Consumers;
import datapunk.lake.store.timeline.TimelineConsumer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A live point invalidates every result that it changes, and few others. */
@Tag("integrity")
class LiveInvalidationIT {
    private static final Owner OWNER = KnownLake.OWNER;
    private static final int MONDAY = 18_022;
    private static final int TODAY = MONDAY + 20;
    private static final int HOME = 124_921_000;
    private static final int WORK = 125_900_000;
    private static final int OTHER_TOWN = 118_000_000;
    private static final Question ROUTES = new Question.Ways(OWNER, 7, 68, 40, Period.ALWAYS, Optional.empty());
    private static final Question OLD_DAY = life(LifePart.DIARY, Period.days(MONDAY + 1, MONDAY + 2));
    private static final Question OVERVIEW = new Question.Overview(OWNER, Optional.of("UTC"));

    private static Question life(LifePart part, Period period) {
        return new Question.Life(OWNER, part, period, 1000, Optional.empty());
    }

    private static List<Question> questions() {
        List<Question> all = new ArrayList<>(List.of(ROUTES, OLD_DAY, OVERVIEW));
        all.add(new Question.Ways(OWNER, 11, 1095, 640, Period.ALWAYS, Optional.empty()));
        for (LifePart part : List.of(LifePart.PLACES, LifePart.YEARS, LifePart.TRIPS)) {
            all.add(life(part, Period.ALWAYS));
        }
        for (int day : new int[] {TODAY - 9, TODAY - 1, TODAY}) {
            all.add(life(LifePart.DIARY, Period.days(day, day + 1)));
            all.add(life(LifePart.NIGHTS, Period.days(day, day + 1)));
        }
        return all;
    }

    /** At home until eight, then at a goal until the afternoon. */
    private static List<Fix> fixes(Feed feed, int day, int goal, int from, int to, int every) {
        int none = Fix.ScaledMeasurements.NONE;
        var accuracy = new Fix.ScaledMeasurements(20_000, none, none, none, none);
        List<Fix> fixes = new ArrayList<>();
        for (int minute = from; minute < to; minute += every) {
            int step = Math.clamp(Math.min(minute - 480, 1040 - minute), 0, 40);
            int lon = HOME + ((goal - HOME) / 40 * step) + new Random(minute).nextInt(1000);
            long time = (day * Fix.DAY) + (minute * 60_000L);
            fixes.add(new Fix(feed, time, lon, 556_867_000, 0, accuracy, 2, 7, ActivitySamples.NONE, null, 0, time));
        }
        return fixes;
    }

    @Test
    void whatAPhoneDoesNotInvalidateStaysTheSame() throws SQLException {
        try (var lake = new KnownLake()) {
            List<Fix> history = new ArrayList<>();
            for (int day = MONDAY; day < TODAY; day++) {
                history.addAll(fixes(Feed.measured("test.phone"), day, WORK, 0, 1440, 4));
            }
            lake.load(OWNER, "history", history);
            derive(lake);
            // An import schedules a derivation of all days, which would otherwise fall into the rounds of a slow run.
            assertEquals(1, lake.number("update timeline set due = null where due is not null returning 1"));
            Map<Question, Integer> kept = new HashMap<>();
            int rounds = 0;
            var random = new Random(1);
            for (int from = 360, to; from < 720; from = to, rounds++) {
                to = from + random.nextInt(3, 20);
                lake.load(OWNER, "from " + from, fixes(Feed.live("phone"), TODAY, OTHER_TOWN, from, to, 1));
                Map<Question, Answer> before = questions().stream().collect(Collectors.toMap(q -> q, lake::ask));
                Change change = derive(lake);
                for (Question question : questions()) {
                    if (!change.affects(question)) {
                        assertEquals(
                                content(before.get(question)),
                                content(lake.ask(question)),
                                question.words() + " at minute " + to);
                        kept.merge(question, 1, Integer::sum);
                    }
                }
            }
            assertTrue(lake.ask(ROUTES).body().size() > 0);
            assertTrue(kept.get(OLD_DAY) >= rounds - 3, kept.get(OLD_DAY) + " of " + rounds);
            assertTrue(kept.get(ROUTES) > rounds / 3 && kept.get(ROUTES) < rounds, kept.get(ROUTES) + " of " + rounds);
            assertTrue(kept.get(OVERVIEW) > 0 && kept.get(OVERVIEW) < rounds, kept.get(OVERVIEW) + " of " + rounds);
        }
    }

    @Test
    void aPointInvalidatesOnlyTheEntriesOfTheDaysAroundIt() {
        var point = Change.of(OWNER, 1, Set.of(ObservationKind.FIX), new int[] {TODAY}, new long[0]);
        var stay = Change.of(OWNER, 1, Set.of(ObservationKind.STAY), new int[] {TODAY}, new long[0]);
        var old = new EntryQuestions.Entries(OWNER, Period.days(MONDAY, MONDAY + 1), "UTC");
        assertTrue(point.affects(new EntryQuestions.Entries(OWNER, Period.days(TODAY - 3, TODAY - 2), "UTC")));
        assertFalse(point.affects(old));
        assertTrue(stay.affects(old), "a change that may have any reason");
        assertFalse(stay.withUnchanged(TimelineScope.Part.ALL).affects(old));
    }

    private static String content(Answer answer) {
        return answer.body().buffer().toString(StandardCharsets.ISO_8859_1).replaceFirst("\"generation\":\\d+", "");
    }

    private static Change derive(KnownLake lake) throws SQLException {
        List<Change> changes = new ArrayList<>();
        new Consumers(
                        lake.writeConnections,
                        (_, owner, shown) -> {
                            changes.add(shown.build(owner, 1));
                            return Optional.empty();
                        },
                        List.of(new TimelineConsumer(0)))
                .catchUp(OWNER, true);
        assertEquals(1, changes.size());
        return changes.getFirst();
    }
}
