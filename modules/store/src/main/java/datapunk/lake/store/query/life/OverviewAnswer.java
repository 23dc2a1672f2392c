package datapunk.lake.store.query.life;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Locality;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.life.OtherDays.Sighting;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.timeline.life.Localities;
import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.life.TownName;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Answers a whole life at one look: the stored overview of the timeline, with the days of other records. */
public final class OverviewAnswer {
    private static final String EMPTY = """
            {"first": "1970-01-01", "days": 0, "towns": [], "nights": [], "km": [], "homes": [], "trips": [],
             "countries": [], "years": []}""";

    private OverviewAnswer() {}

    /** The overview, or null as long as no day has been worked out. */
    public static Answer of(LakeSnapshot snapshot, Question.Overview question) {
        Optional<String> overview = question.zone().isPresent()
                ? overview(snapshot, ZoneId.of(question.zone().get()), Set.copyOf(question.readable()))
                : stored(snapshot);
        return JsonAnswer.of(snapshot, out -> {
            out.writeFieldName("life");
            out.writeRawValue(overview.orElse("null"));
        });
    }

    /** The number of countries in the overview, given the number in the timeline. */
    public static int countCountries(LakeSnapshot snapshot, int inTimeline) {
        if (snapshot.rows("photos_located").size() == 0) {
            return inTimeline;
        }
        var supplement = new OverviewSupplement(new JsonObject(stored(snapshot).orElse(EMPTY)));
        supplement.add(
                new OtherDays(snapshot, supplement.coveredDays(), ZoneOffset.UTC).findPhotos(), new Towns(snapshot));
        return supplement.countCountries();
    }

    /** Writes one sighting for each town and day. There are none while the first timeline is being derived. */
    public static Answer listSightings(LakeSnapshot snapshot, Question.PhotoSightings question) {
        Row row = snapshot.rows("overview").iterator().next();
        Optional<String> stored = Optional.ofNullable(row.getString(0));
        boolean isPending = stored.isEmpty() && row.getBoolean(1);
        var timeline = new OverviewSupplement(new JsonObject(stored.orElse(EMPTY)));
        Map<Integer, List<Sighting>> days =
                isPending || snapshot.rows("photos_located").size() == 0
                        ? Map.of()
                        : new OtherDays(snapshot, timeline.coveredDays(), ZoneId.of(question.zone())).findPhotos();
        var localities = new Localities(Gazetteer.load());
        return JsonAnswer.of(snapshot, out -> {
            out.writeArrayFieldStart("sightings");
            for (var day : days.entrySet()) {
                Set<TownName> towns = new HashSet<>();
                for (Sighting seen : day.getValue()) {
                    Position position = seen.position();
                    Locality at = localities.at(position.lon(), position.lat());
                    if (!at.countryCode().isEmpty()
                            && !timeline.hasCountry(at.countryCode(), day.getKey())
                            && towns.add(TownName.of(at))) {
                        long[] numbers = {day.getKey(), seen.time(), position.lon(), position.lat()};
                        out.writeArray(numbers, 0, numbers.length);
                    }
                }
            }
            out.writeEndArray();
        });
    }

    private static Optional<String> stored(LakeSnapshot snapshot) {
        return Optional.ofNullable(snapshot.rows("overview").iterator().next().getString(0));
    }

    static Optional<String> overview(LakeSnapshot snapshot, ZoneId viewer, Set<KindGroup> readable) {
        Row row = snapshot.rows("overview").iterator().next();
        Optional<String> stored = Optional.ofNullable(row.getString(0));
        if (stored.isEmpty() && row.getBoolean(1)) {
            return stored;
        }
        var supplement = new OverviewSupplement(new JsonObject(stored.orElse(EMPTY)));
        var others = new OtherDays(snapshot, supplement.coveredDays(), viewer).findAll(readable);
        if (others.isEmpty()) {
            return stored;
        }
        supplement.add(others, new Towns(snapshot));
        return Optional.of(supplement.build().encode());
    }
}
