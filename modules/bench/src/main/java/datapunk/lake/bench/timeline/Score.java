package datapunk.lake.bench.timeline;

/**
 * How well a life was worked out.
 *
 * @param stays F1 of the stays, 0 to 1
 * @param boundary median difference of their beginnings and ends, seconds
 * @param modes share of the moving time with the right mode, 0 to 1
 * @param distance median error of the distance of a day, as a share of it
 * @param countries countries that were missed or invented
 * @param staysFound share of the labelled stays that were found, NaN if none is labelled
 */
record Score(
        String life,
        double stays,
        double boundary,
        double modes,
        double distance,
        int countries,
        double staysFound,
        Coverage coverage) {}
