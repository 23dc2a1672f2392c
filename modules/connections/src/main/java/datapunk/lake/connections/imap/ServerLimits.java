package datapunk.lake.connections.imap;

import datapunk.lake.bus.FaultException;
import datapunk.lake.connections.source.SyncFailure;
import java.util.regex.Pattern;

/** Recognises that a server wants to be left alone. Further commands could prolong its block. */
final class ServerLimits {
    /** The response codes of RFC 5530, and the words of Gmail and of Exchange. */
    private static final Pattern LIMIT =
            Pattern.compile("(?i)\\[(OVERQUOTA|LIMIT|THROTTLED)]|bandwidth limits|request is throttled");

    private ServerLimits() {}

    /** Ends the sync if a refusal names a limit. */
    static void check(String refusal) {
        if (LIMIT.matcher(refusal).find()) {
            throw explain("The server says that this account has reached its limit of downloads or requests.");
        }
    }

    static FaultException explain(String cause) {
        return SyncFailure.LIMIT_REACHED.because(cause + " Nothing is lost, but it needs a pause of a few hours.");
    }
}
