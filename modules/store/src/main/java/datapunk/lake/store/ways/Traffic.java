package datapunk.lake.store.ways;

import datapunk.lake.timeline.move.TravelMode;
import java.util.List;

/** Ways that can be the same one: a street is taken on foot and by car, but never by train. */
public enum Traffic {
    /** On foot, by bicycle, car and bus. */
    STREET(14),
    /** By train and ferry, whose fixes lie kilometres apart. */
    RAIL(11),
    /** By plane. */
    AIR(14);

    private final int closest;

    Traffic(int closest) {
        this.closest = closest;
    }

    /** The closest zoom of the map at which its ways get more precise. */
    public int closest() {
        return closest;
    }

    /** Returns the number that stands for it in the database, which is why the constants must keep their order. */
    public int code() {
        return ordinal();
    }

    /** How finely its ways are kept. */
    List<Detail> details() {
        return Detail.ALL.stream().filter(d -> d.zoom() <= closest).toList();
    }

    /** Where one moves by this mode. */
    public static Traffic of(TravelMode mode) {
        return switch (mode) {
            case WALK, RUN, CYCLE, CAR, BUS -> STREET;
            case TRAIN, FERRY -> RAIL;
            case PLANE -> AIR;
        };
    }
}
