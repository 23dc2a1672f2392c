package datapunk.lake.store.query.life;

import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/** Answers a whole life at one look: the stored overview of the timeline, with the days of photos and emails. */
public final class OverviewAnswer {
    private static final String EMPTY = """
            {"first": "1970-01-01", "days": 0, "towns": [], "nights": [], "km": [], "homes": [], "trips": [],
             "countries": [], "years": []}""";

    private OverviewAnswer() {}

    /** The overview, or null as long as no day has been worked out. */
    public static Answer of(LakeSnapshot snapshot, Question.Overview question) {
        Optional<String> overview = question.zone().isPresent()
                ? overview(snapshot, ZoneId.of(question.zone().get()))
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

    private static Optional<String> stored(LakeSnapshot snapshot) {
        return Optional.ofNullable(snapshot.rows("overview").iterator().next().getString(0));
    }

    static Optional<String> overview(LakeSnapshot snapshot, ZoneId viewer) {
        Row row = snapshot.rows("overview").iterator().next();
        Optional<String> stored = Optional.ofNullable(row.getString(0));
        if (stored.isEmpty() && row.getBoolean(1)) {
            return stored;
        }
        var supplement = new OverviewSupplement(new JsonObject(stored.orElse(EMPTY)));
        var others = new OtherDays(snapshot, supplement.coveredDays(), viewer).findAll();
        if (others.isEmpty()) {
            return stored;
        }
        supplement.add(others, new Towns(snapshot));
        return Optional.of(supplement.build().encode());
    }
}
