package datapunk.lake.timeline.track;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.model.ActivitySamples;
import org.junit.jupiter.api.Test;

class MotionTest {
    private static Motion of(String general, int confidence, String kind, int kindConfidence) {
        var packer = new ActivitySamples.Packer();
        packer.candidate(general, confidence);
        packer.candidate(kind, kindConfidence);
        packer.sample(0);
        return Motion.of(packer.take());
    }

    @Test
    void theKindOfAnActivityCountsIfItIsConfident() {
        assertEquals(Motion.ON_RAILS, of("IN_VEHICLE", 96, "IN_RAIL_VEHICLE", 96));
        assertEquals(Motion.RUNNING, of("ON_FOOT", 90, "RUNNING", 85));
        assertEquals(Motion.IN_VEHICLE, of("IN_VEHICLE", 96, "IN_RAIL_VEHICLE", 10));
        assertEquals(Motion.STILL, of("STILL", 96, "IN_RAIL_VEHICLE", 50));
        assertEquals(Motion.UNKNOWN, of("IN_VEHICLE", 10, "IN_RAIL_VEHICLE", 10));
    }
}
