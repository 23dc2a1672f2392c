package datapunk.lake.timeline.life;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.NamePlace;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The user's names follow a place whose centre has moved. */
class PlaceNamesTest {
    /** One metre of latitude in 1e-7 degrees. */
    private static final int METRE = 90;

    private static String name(Correction... corrections) {
        var place = new VisitedPlace(0, 0, 1, 60, 0, 3_600_000, "Place", false, "", "");
        return VisitedPlace.named(List.of(place), List.of(corrections))
                .getFirst()
                .name();
    }

    @Test
    void aNameReachesAsFarAsItsRadius() {
        assertEquals("Library", name(new NamePlace(0, 90 * METRE, "Library")));
        assertEquals("Place", name(new NamePlace(0, 200 * METRE, "Library")));
        assertEquals("Library", name(new NamePlace(0, 200 * METRE, "Library", 300)));
    }

    @Test
    void aDistantNameNeverReplacesACloseOne() {
        assertEquals("Campus", name(new NamePlace(0, 0, "Campus"), new NamePlace(0, 200 * METRE, "Library", 300)));
    }
}
