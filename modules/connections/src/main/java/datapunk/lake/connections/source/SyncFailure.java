package datapunk.lake.connections.source;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import java.io.IOException;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** Why a server cannot be synced. The message of a failure never has the path of a URL, which may be a secret. */
public enum SyncFailure {
    /** The user name or password is wrong. It is not tried again until the user asks. */
    SIGN_IN_REFUSED,
    /** The consent that OAuth needs has expired or been revoked. It is not tried again until the user asks. */
    SIGN_IN_EXPIRED,
    /** The server denies access without blaming the password. It is tried again hours later. */
    SIGN_IN_FAILED,
    /** The server says that too much was asked of it, or keeps refusing. It is left alone for hours. */
    LIMIT_REACHED,
    /** The key that encrypted the secret is not here. */
    SECRET_NEEDED,
    /** The account may not reach this address. */
    ADDRESS_FORBIDDEN,
    /** The name of the host does not resolve. */
    HOST_UNKNOWN,
    /** The server does not answer, or the connection was cut. */
    SERVER_UNREACHABLE,
    /** The certificate or the handshake is wrong. */
    TLS_FAILED,
    /** A secret would be sent without TLS. */
    TLS_REQUIRED,
    /** The address or a chosen folder does not exist on the server. */
    FOLDER_MISSING,
    /** The server reports an error, breaks the protocol or exceeds a limit. */
    SERVER_FAILED,
    /** The lake could not store what it fetched. */
    SYNC_NOT_STORED;

    /** Returns the code of the fault. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Explains a failure of the lake's own disk or bucket, which must not be blamed on the server. */
    public static FaultException explainStorage(IOException error) {
        return SYNC_NOT_STORED.because("The lake cannot store what it fetches. " + error.getMessage());
    }

    /** Explains why a request to an address got no response. */
    public static FaultException explainNetwork(URI url, IOException error) {
        String host = url.getHost();
        return switch (error) {
            case UnknownHostException _ ->
                HOST_UNKNOWN.because("The host " + host + " was not found. Check its spelling and the network.");
            case SSLException _ ->
                TLS_FAILED.because(
                        "No secure connection to " + host
                                + " could be made. Check the port, and that its certificate is valid for this name. For a private server, add its certificate.");
            default ->
                SERVER_UNREACHABLE.because(
                        "The server " + host
                                + " does not answer, or has closed the connection. Check the address, the port and the network.");
        };
    }

    /** Returns this failure with a sentence for the user. */
    public FaultException because(String detail) {
        return Fault.user(code(), detail).exception();
    }
}
