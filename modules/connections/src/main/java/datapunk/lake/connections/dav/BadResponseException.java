package datapunk.lake.connections.dav;

import datapunk.lake.bus.FaultException;
import datapunk.lake.connections.source.SyncFailure;
import java.io.IOException;

/** One response cannot be used, but other requests may succeed. The message is a sentence for the user. */
final class BadResponseException extends IOException {
    private static final long serialVersionUID = 1;
    private final int status;

    BadResponseException(String message) {
        super(message);
        this.status = 200;
    }

    BadResponseException(int status) {
        super("The server responded with HTTP status " + status + ".");
        this.status = status;
    }

    int status() {
        return status;
    }

    /** Returns what it means if the address of the connection responds in this way. */
    FaultException toFailure() {
        return switch (status) {
            case 403 ->
                SyncFailure.SIGN_IN_FAILED.because(
                        "The server denied access (HTTP status 403). If this does not pass, check that the address is still valid, and that you may read it.");
            case 404, 410 -> SyncFailure.FOLDER_MISSING.because("The server has nothing at this address.");
            default -> SyncFailure.SERVER_FAILED.because(String.valueOf(getMessage()));
        };
    }
}
