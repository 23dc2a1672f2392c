package datapunk.lake.timeline.stay;

/** A time at one spot. Times are UTC milliseconds. */
record Visit(Spot spot, long start, long end, Centre centre) {
    double seconds() {
        return (end - start) / 1000.0;
    }

    Visit during(long newStart, long newEnd) {
        return new Visit(spot, newStart, newEnd, centre);
    }

    /** This visit and a later one of the same place as one. */
    Visit until(Visit later) {
        Visit longer = later.seconds() > seconds() ? later : this;
        return new Visit(longer.spot, start, Math.max(end, later.end), longer.centre);
    }
}
