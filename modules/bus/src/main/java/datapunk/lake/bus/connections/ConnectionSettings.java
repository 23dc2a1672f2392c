package datapunk.lake.bus.connections;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * What a user says about a connection. It holds secrets, so it must never be part of a response. Texts that do not apply are empty.
 *
 * @param name if it is empty, the connection is named after its user or host
 * @param address a host name or a URL; that of an ICS file is a secret. If it is empty, an existing connection keeps its own
 * @param password if it is empty, an existing connection keeps its own, unless the way to its server changes
 * @param allowUnencrypted whether secrets may be sent without TLS
 * @param certificate PEM certificates that are trusted instead of the public authorities
 * @param folders the IDs of mail folders, calendars or address books; if there are none, those that are synced by default
 * @param since the first day of the emails that are fetched
 * @param oauth the registration by which a mailbox is opened with OAuth instead of a password. Inside {@code connections}, the password then holds the tokens
 */
public record ConnectionSettings(
        Kind kind,
        String name,
        String address,
        String user,
        String password,
        boolean allowUnencrypted,
        String certificate,
        List<String> folders,
        Optional<LocalDate> since,
        Optional<OAuthClient> oauth) {
    public ConnectionSettings {
        folders = List.copyOf(folders);
    }

    /** Returns these settings with another password. */
    public ConnectionSettings withPassword(String other) {
        return new ConnectionSettings(
                kind, name, address, user, other, allowUnencrypted, certificate, folders, since, oauth);
    }

    /**
     * The user's own registration of an application with Microsoft. It is no secret.
     *
     * @param tenant the name or ID of a directory, {@code common}, or the whole address of an authority in another cloud
     */
    public record OAuthClient(String clientId, String tenant) {}

    /** The protocol of a connection. */
    public enum Kind {
        IMAP,
        ICS,
        CALDAV,
        CARDDAV
    }

    @Override
    public String toString() {
        return "ConnectionSettings[" + kind + "]";
    }
}
