package datapunk.lake.timeline.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.timeline.move.ReportedMode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActivityNamesTest {
    private static final Map<String, String> NAMES = Map.of(
            "walk", "walking,Walk,hike,Hiking,Wandern,Randonnée,4,10,Speed walking,ON_FOOT,nordicwalking",
            "run", "run,Running,TrailRun,trail_running,jogging,course à pied,Lauf,9",
            "cycle", "Ride,EBikeRide,Biking,road_biking,touringbicycle,mtb_easy,racebike,E biking,Radfahrt,1",
            "car", "taxi,Driving,car,Motorcycling,motorbike,IN_PASSENGER_VEHICLE,in passenger vehicle",
            "bus", "Bus,in bus,On a bus",
            "train", "train,in_subway,Metro,light rail,tram,train_riding",
            "ferry", "boat,Sailing,IN_FERRY",
            "plane", "airplane,Flying,plane",
            "none",
                    "VirtualRide,virtual_run,indoor_cycling,Treadmill,Exercise bike,Virtuelle Radfahrt,17,Horse riding,"
                            + "Strength training,Flying disc,Skiing,Langlauf,Generic,Other,jkljkl,UNKNOWN_ACTIVITY_TYPE");

    @Test
    void theNamesThatAppsUseGiveModes() {
        NAMES.forEach((mode, names) -> List.of(names.split(","))
                .forEach(name -> assertEquals(
                        mode,
                        ReportedMode.ofWord(ActivityNames.modeWord(name))
                                .map(found -> found.mode().code())
                                .orElse("none"),
                        name)));
    }

    @Test
    void gamesAndIndoorSportsAreVirtual() {
        for (String type : List.of("VirtualRide", "Virtual Run", "virtual_activity", "indoor_cycling", "17")) {
            assertTrue(ActivityNames.isVirtual(type), type);
        }
        assertTrue(ActivityNames.isVirtual("biking.stationary"));
        assertTrue(ActivityNames.isVirtual("Stationary Bike"));
        assertFalse(ActivityNames.isVirtual("road"));
        assertFalse(ActivityNames.isVirtual("stationary"), "a phone at rest");
        assertTrue(ActivityNames.isSimulator("Zwift - Volcano Flat in Watopia"));
        assertFalse(ActivityNames.isSimulator("Zwift legs, real hills"));
    }
}
