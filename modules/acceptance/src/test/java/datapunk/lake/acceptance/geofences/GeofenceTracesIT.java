package datapunk.lake.acceptance.geofences;

import static datapunk.lake.acceptance.support.GeofenceAccount.point;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.GeofenceAccount;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Fixtures;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real recordings of the MobilityNet project, with a geofence around each stay that its travellers labelled. The figures
 * are those in {@code docs/using/geofences.md}.
 */
class GeofenceTracesIT {

    private static final List<String> PHONES = List.of("android-2", "android-3", "ios-2", "ios-3");

    private static Path traces;
    private static LakeUnderTest lake;

    @BeforeAll
    static void start(@TempDir Path folder) {
        traces = Fixtures.folder().resolveSibling("cases/traces");
        assumeTrue(Files.exists(traces), "no traces beside the fixtures");
        lake = LakeUnderTest.fresh(folder);
    }

    @AfterAll
    static void stop() {
        if (lake != null) {
            lake.close();
        }
    }

    /** A time at a geofence, in epoch seconds. */
    private record Visit(String geofence, long start, long end) {
        boolean overlaps(Visit other) {
            return geofence.equals(other.geofence) && start < other.end && end > other.start;
        }
    }

    private static List<JsonObject> read(String phone, String file, String array) throws IOException {
        return new JsonObject(
                        Files.readString(traces.resolve("mobilitynet-" + phone).resolve(file)))
                .getJsonArray(array).stream().map(JsonObject.class::cast).toList();
    }

    private static long seconds(JsonObject json, String field) {
        return Instant.parse(json.getString(field)).getEpochSecond();
    }

    /** Draws the geofences, and returns the labelled stays. */
    private static List<Visit> drawStays(GeofenceAccount account, String phone) throws IOException {
        Map<String, String> ids = new HashMap<>();
        List<Visit> stays = new ArrayList<>();
        for (JsonObject stay : read(phone, "truth.json", "stays")) {
            String id = ids.computeIfAbsent(
                    stay.getString("place"),
                    name -> account.addGeofence("{'name':'%s','lon':%s,'lat':%s,'radius':%s}"
                                    .formatted(
                                            name, stay.getValue("lon"), stay.getValue("lat"), stay.getValue("radius")))
                            .getString("id"));
            stays.add(new Visit(id, seconds(stay, "start"), seconds(stay, "end")));
        }
        return stays;
    }

    private static List<Visit> replay(GeofenceAccount account, String phone) throws IOException {
        String key = account.addDevice("Phone", true);
        read(phone, "Records.json", "locations").stream()
                .map(fix -> point(
                        Instant.parse(fix.getString("timestamp")),
                        fix.getLong("longitudeE7") / 1e7,
                        fix.getLong("latitudeE7") / 1e7,
                        fix.getDouble("accuracy", 0.0)))
                .gather(Gatherers.windowFixed(2000))
                .forEach(batch -> account.report(key, batch));
        List<Visit> visits = new ArrayList<>();
        Map<String, Long> open = new HashMap<>();
        for (String crossing : account.listCrossings()) {
            List<String> fields = List.of(crossing.split(" ", -1));
            long time = Long.parseLong(fields.get(3));
            if (fields.getFirst().equals("enter")) {
                assertNull(open.put(fields.get(2), time), crossing);
            } else {
                visits.add(new Visit(fields.get(2), open.remove(fields.get(2)), time));
            }
        }
        open.forEach((geofence, start) -> visits.add(new Visit(geofence, start, Long.MAX_VALUE)));
        return visits;
    }

    private static List<Long> countMatches(List<Visit> stays, List<Visit> visits) {
        return stays.stream()
                .map(stay -> visits.stream().filter(stay::overlaps).count())
                .toList();
    }

    @Test
    void eachLabelledStayHasOneEnterAndOneLeaveEvent() throws IOException {
        List<Long> matches = new ArrayList<>();
        long unlabelled = 0;
        for (String phone : PHONES) {
            var account = GeofenceAccount.join(lake, phone);
            List<Visit> stays = drawStays(account, phone);
            List<Visit> visits = replay(account, phone);
            matches.addAll(countMatches(stays, visits));
            unlabelled += Collections.frequency(countMatches(visits, stays), 0L);
        }
        assertEquals(
                "55 stays: 6 missed, 0 split by false crossings; 8 other visits",
                "%d stays: %d missed, %d split by false crossings; %d other visits"
                        .formatted(
                                matches.size(),
                                Collections.frequency(matches, 0L),
                                matches.stream().filter(n -> n > 1).count(),
                                unlabelled));
    }

    @Test
    void theHistoryHasTheStaysOfYearsBeforeTheGeofenceWasDrawn() throws IOException {
        var owner = new GeofenceAccount(lake, 1, lake.token());
        lake.load(traces.resolve("mobilitynet-android-3/Records.json"));
        List<Visit> stays = drawStays(owner, "android-3");
        for (Visit stay : stays) {
            List<Visit> found = owner.get("/api/geofences/" + stay.geofence + "/visits").getJsonArray("visits").stream()
                    .map(JsonObject.class::cast)
                    .map(visit -> new Visit(stay.geofence, seconds(visit, "start"), seconds(visit, "end")))
                    .filter(stay::overlaps)
                    .toList();
            assertEquals(1, found.size(), stay::toString);
            // A visit includes the walk between the boundary and the door.
            assertEquals(-300, (double) (found.getFirst().start - stay.start), 300, stay::toString);
            assertEquals(300, (double) (found.getFirst().end - stay.end), 300, stay::toString);
        }
        assertEquals(List.of(), owner.listCrossings());
    }
}
