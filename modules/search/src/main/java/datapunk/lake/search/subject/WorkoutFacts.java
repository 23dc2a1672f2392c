package datapunk.lake.search.subject;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.HistoryConditions.Sport;
import datapunk.lake.bus.search.HistoryQuery.Grouping;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.vitals.VitalQuestions;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.subject.Fact.Label;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/** Reads the workouts of the Health page. */
final class WorkoutFacts {
    private static final int PAGE = 2_000;

    private static final Map<Sport, Pattern> TITLES = Map.of(
            Sport.HIKE, Pattern.compile("(?i)hik|wander|trek"),
            Sport.YOGA, Pattern.compile("(?i)yoga"),
            Sport.STRENGTH, Pattern.compile("(?i)strength|weight|kraft"));

    private WorkoutFacts() {}

    static void read(FactScan scan) throws IOException {
        Asker asker = scan.data.asker();
        Set<UUID> ofChats = scan.data.allows(KindGroup.CHATS)
                ? Set.of()
                : scan.data.openIndex().snapshot().listChatFiles().kinds().keySet();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page = scan.data.read(new VitalQuestions.Workouts(
                    asker.owner(), scan.around, PAGE, after, asker.zone().getId(), false));
            for (JsonObject workout : CallerData.listObjects(page, "workouts")) {
                ItemId id = ItemId.parse(workout.getString("id")).orElseThrow();
                if (!ofChats.contains(id.item())) {
                    offer(scan, workout, id);
                }
            }
            after = Optional.ofNullable(page.getString("next"));
        } while (after.isPresent());
    }

    private static void offer(FactScan scan, JsonObject workout, ItemId id) {
        long start = workout.getLong("start");
        long end = workout.getLong("end", start);
        Site site = scan.timeline.locate(start);
        LocalDate day = scan.timeline.findDay(start, site);
        scan.recorded.add(day);
        String title = workout.getString("title", "");
        String code = workout.getString("sport");
        boolean isWanted = scan.query
                .conditions()
                .sport()
                .map(sport -> TITLES.containsKey(sport)
                        ? TITLES.get(sport).matcher(title).find()
                        : RecordJson.toCode(sport).equals(code))
                .orElse(true);
        if (isWanted && TitleWords.areIn(title, scan.query.conditions().title())) {
            Map<Measure, Double> amounts = new EnumMap<>(Map.of(
                    Measure.DURATION,
                    (end - start) / 1000.0,
                    Measure.DISTANCE,
                    workout.getDouble("distanceMeters", 0.0),
                    Measure.HEART_RATE,
                    workout.getDouble("averageHeartRate", 0.0),
                    Measure.ENERGY,
                    workout.getDouble("energyKcal", 0.0),
                    Measure.ELEVATION,
                    workout.getDouble("ascentMeters", 0.0)));
            amounts.values().removeIf(amount -> amount <= 0);
            scan.offer(new Fact(
                    day, start, end, site, title, Optional.of(id), amounts, Map.of(Grouping.SPORT, Label.of(code))));
        }
    }
}
