package datapunk.lake.bus.connections;

import datapunk.lake.bus.BusMessage;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A connection without its secrets, and the state of its sync.
 *
 * @param address of an ICS file, only the scheme and the host
 * @param synced when a sync last succeeded
 * @param next when the next sync is due; empty while the connection waits for its user
 * @param imports how many of its imports are neither undone nor replaced
 * @param counts how complete each folder was at the end of the last sync; empty if that did not get so far
 * @param expectedEnd when a sync that is spread over several days will probably be complete
 */
public record ConnectionStatus(
        UUID id,
        ConnectionSettings.Kind kind,
        String name,
        String address,
        String user,
        boolean allowUnencrypted,
        String certificate,
        List<String> folders,
        Optional<LocalDate> since,
        State state,
        Optional<Progress> progress,
        Optional<Instant> synced,
        Optional<Instant> next,
        Optional<Problem> problem,
        long imports,
        List<FolderCount> counts,
        Optional<Instant> expectedEnd,
        Optional<ConnectionSettings.OAuthClient> oauth)
        implements BusMessage {
    /** What a connection is doing. */
    public enum State {
        /** A sync is running or due. */
        SYNCING,
        /** The last sync succeeded. */
        SYNCED,
        /** The sync has fetched what it may in a day, and continues later. */
        WAITING,
        /** The last sync failed, or the secret is needed again. */
        FAILED,
        /** The user has paused it. */
        PAUSED,
        /** Its imports are being undone. */
        REMOVING,
        /** It has been removed, and is listed as long as the lake keeps any of its imports. */
        REMOVED
    }

    /** How many of the new records in a folder have been fetched. */
    public record Progress(String folder, long done, long total) {}

    /** Why the last sync failed, or else what its imports have set aside, as a fault's code and a sentence. */
    public record Problem(String code, String detail) {}
}
