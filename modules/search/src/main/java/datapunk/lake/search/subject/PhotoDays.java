package datapunk.lake.search.subject;

import datapunk.lake.bus.search.AnswersApi.Asker;
import datapunk.lake.bus.search.HistoryQuery.Measure;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads the days that the Life page takes from photos. They tell towns and countries, but no places or durations. */
final class PhotoDays {
    private PhotoDays() {}

    /**
     * Returns one fact for each town and day, in order, and notes the days as having data. There are none if the question
     * needs more than photos can tell, or if the caller may not read them.
     */
    static List<Fact> read(FactScan scan) {
        boolean needsTimes = scan.hasMeasure(Measure.DURATION)
                || scan.query.limits().bounded().equals(Optional.of(Measure.DURATION))
                || scan.query.time().isPresent()
                || SubjectRules.usesClock(scan.query);
        if (needsTimes || scan.countsEachDay() || !scan.data.allows(KindGroup.PHOTOS)) {
            return List.of();
        }
        Asker asker = scan.data.asker();
        JsonObject photos = scan.data.read(
                new Question.PhotoSightings(asker.owner(), asker.zone().getId()));
        List<Fact> facts = new ArrayList<>();
        for (JsonArray sighting : CallerData.listArrays(photos, "sightings")) {
            LocalDate day = LocalDate.ofEpochDay(sighting.getLong(0));
            long time = sighting.getLong(1);
            scan.recorded.add(day);
            if (scan.around.contains(time)) {
                var site = new Site(Site.locate(sighting.getInteger(2), sighting.getInteger(3)));
                facts.add(Fact.of(day, new Period(time, time), site, site.describe(), Map.of())
                        .withPhotoDays(Set.of(day)));
            }
        }
        return Collections.unmodifiableList(facts);
    }
}
