package datapunk.lake.timeline.entry;

import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What {@link PlayMatcher} needs of one source's record of a play. Times are UTC milliseconds. */
public interface PlayRecord {
    /** When it started. */
    long start();

    /** When it ended; the same as the start if that is unknown. */
    long end();

    /** The feed that states it. */
    String source();

    /** The ID of the observation. It is only needed for records with the same start and source. */
    UUID id();

    /** The artist, or empty. It is only needed for records that may be of the same play. */
    String artist();

    /** Its origin if it is audio. It is only needed for records of one source that may be of the same play. */
    Optional<Scrobble> findScrobble();

    /** Returns a value that is equal for the same title, but not for audio and video; null without a title. */
    @Nullable
    Object identifyTitle();

    /** Whether the artists agree. Some services name only the first artist of a track, and others all. */
    default boolean hasArtistOf(PlayRecord other) {
        String own = artist();
        String theirs = other.artist();
        return own.equals(theirs)
                || Play.fold(own).contains(Play.fold(theirs))
                || Play.fold(theirs).contains(Play.fold(own));
    }

    /** Whether it was too short to count. */
    default boolean isSkipped() {
        long length = end() - start();
        return length < Play.MIN_MILLIS && (length > 0 || source().startsWith(Play.WITH_LENGTHS));
    }
}
