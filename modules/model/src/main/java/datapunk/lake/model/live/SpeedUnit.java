package datapunk.lake.model.live;

import java.util.Arrays;
import java.util.Optional;

/** The units in which apps state a speed. */
public enum SpeedUnit {
    METRES_PER_SECOND("m/s", 1),
    KILOMETRES_PER_HOUR("km/h", 1 / 3.6),
    MILES_PER_HOUR("mph", 0.44704),
    KNOTS("kn", 1852 / 3600.0);

    private final String code;
    private final double factor;

    SpeedUnit(String code, double factor) {
        this.code = code;
        this.factor = factor;
    }

    /** The unit with this code, if there is one. */
    public static Optional<SpeedUnit> of(String code) {
        return Arrays.stream(values()).filter(unit -> unit.code.equals(code)).findAny();
    }

    /** The name in SQL and the API. */
    public String code() {
        return code;
    }

    /** A speed of this unit in metres per second. */
    public double toMetresPerSecond(double speed) {
        return speed * factor;
    }
}
