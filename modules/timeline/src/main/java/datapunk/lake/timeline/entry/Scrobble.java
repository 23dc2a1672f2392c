package datapunk.lake.timeline.entry;

/**
 * What a scrobble says about its origin. A service such as ListenBrainz collects scrobbles from several programs, so one
 * source can have a play twice.
 *
 * <p>One program may note the start of a play and another its end, so scrobbles of different programs are one play if
 * they are at most the length of the track apart. Other scrobbles are one play only if the track cannot have been heard
 * in between. For example, a track of 236 seconds at 0:00 and 3:56 is one play if two programs sent it, and a repeat if
 * one did. At 0:00 and 0:02 it is one play in both cases.
 *
 * @param client the program that sent it, or empty
 * @param trackMillis the length of the whole track, or 0 if it is not known
 */
public record Scrobble(String client, long trackMillis) {
    /** Says nothing about its origin. */
    public static final Scrobble UNKNOWN = new Scrobble("", 0);

    /** Times and lengths are rounded to seconds, and come from different clocks. */
    private static final long ROUNDING = 3_000;

    /** Whether the plays of audio in a source are scrobbles. */
    static boolean isSource(String source) {
        return source.startsWith("lastfm") || source.equals("listenbrainz") || source.startsWith("live.");
    }

    /** Whether a scrobble of the same track and source, this many milliseconds later, is of the same play. */
    boolean isSamePlay(Scrobble later, long millis) {
        long length = Math.max(trackMillis, later.trackMillis);
        if (!client.equals(later.client)) {
            return millis <= Math.max(length, Play.MIN_MILLIS) + ROUNDING;
        }
        // A track is scrobbled when half of it has been heard.
        return millis < (length == 0 ? Play.MIN_MILLIS : Math.min(length, Play.MIN_MILLIS)) / 2;
    }
}
