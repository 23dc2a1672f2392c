package datapunk.lake.timeline.move;

import java.util.Locale;

/** How people move. */
public enum TravelMode {
    WALK,
    RUN,
    CYCLE,
    CAR,
    BUS,
    TRAIN,
    FERRY,
    PLANE;

    /** The name in SQL and the API, which never changes. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The mode with this {@link #code}. */
    public static TravelMode ofCode(String code) {
        return valueOf(code.toUpperCase(Locale.ROOT));
    }

    /** The highest mean speed of a move of more than a kilometre, km/h. */
    public int speedLimit() {
        return switch (this) {
            case WALK -> 15;
            case RUN -> 30;
            case CYCLE -> 60;
            case FERRY -> 100;
            case BUS -> 160;
            case CAR -> 220;
            case TRAIN -> 400;
            case PLANE -> 1300;
        };
    }

    /** Whether a move keeps to the {@link #speedLimit}. One of up to a kilometre is too uncertain to tell. */
    public boolean isPossible(double metres, double seconds) {
        return metres < 1000 || (metres + 1) * 3.6 <= speedLimit() * seconds;
    }

    /** Whether it is a car, bus or train. */
    boolean isMotorisedOnLand() {
        return compareTo(CAR) >= 0 && compareTo(TRAIN) <= 0;
    }

    /** Whether it runs on land and is faster than people. */
    boolean isVehicleOnLand() {
        return compareTo(CYCLE) >= 0 && compareTo(TRAIN) <= 0;
    }
}
