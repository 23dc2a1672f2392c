package datapunk.lake.store.query.life;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Question;
import datapunk.lake.store.query.json.JsonAnswer;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;

/** Answers a place with all its visits. */
public final class PlaceAnswer {
    private PlaceAnswer() {}

    /** The place; fault {@code place-unknown} if there is none with this id. */
    public static Answer of(LakeSnapshot snapshot, Question.PlaceVisits question) {
        return answer(snapshot, find(snapshot, question.id()));
    }

    /** Returns the row of a place, which begins with its longitude and latitude; fault {@code place-unknown}. */
    public static Row find(LakeSnapshot snapshot, String id) {
        for (Row place : snapshot.rows("places")) {
            if (PlacesAnswer.id(place).equals(id)) {
                return place;
            }
        }
        throw Fault.missing("place-unknown", "Place not found. List places with GET /api/places.")
                .exception();
    }

    private static Answer answer(LakeSnapshot snapshot, Row place) {
        var towns = new Towns(snapshot);
        int lon = place.getInteger(PlacesAnswer.LON);
        int lat = place.getInteger(PlacesAnswer.LAT);
        return JsonAnswer.of(snapshot, out -> {
            out.writeObjectFieldStart("place");
            PlacesAnswer.write(out, place, towns);
            out.writeEndObject();
            out.writeStringField("zone", towns.localities().at(lon, lat).timeZone());
            out.writeArrayFieldStart("visits");
            for (Row visit : snapshot.rows("visits", lon, lat)) {
                out.writeArray(new long[] {visit.getLong(0), visit.getLong(1)}, 0, 2);
            }
            out.writeEndArray();
        });
    }
}
