package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.SyncFailure;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.eclipse.angus.mail.iap.ConnectionException;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;

/** Opens IMAP connections to an allowed address, secures them and signs in. It has one connection at a time. */
final class ImapConnector implements Closeable {
    private static final int CONNECT_MILLIS = 8_000;
    private static final int GREETING_MILLIS = 20_000;
    private static final int READ_MILLIS = 300_000;

    /** The response codes of RFC 5530, and Gmail's words, that do not blame the password. */
    private static final Pattern TEMPORARY =
            Pattern.compile("(?i)\\[(UNAVAILABLE|INUSE|LIMIT|SERVERBUG)]|simultaneous connections|bandwidth limits");

    private final RemoteAccount account;
    private Socket connection = new Socket();

    ImapConnector(RemoteAccount account) {
        this.account = account;
    }

    /** Closes the last connection, and signs in on a new one. */
    IMAPProtocol signIn() throws IOException, ProtocolException {
        connection.close();
        connection = connect();
        return signIn(connection);
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }

    /** Tries each address, because a server often listens only on IPv4 or on IPv6. */
    private Socket connect() throws IOException {
        URI url = account.url();
        int usualPort = url.getScheme().equals("imaps") ? 993 : 143;
        IOException failure = new ConnectException();
        for (InetAddress address : account.resolve(url.getHost())) {
            var socket = new Socket(Proxy.NO_PROXY);
            try {
                socket.connect(
                        new InetSocketAddress(address, url.getPort() < 0 ? usualPort : url.getPort()), CONNECT_MILLIS);
                return socket;
            } catch (IOException e) {
                socket.close();
                failure = e;
            }
        }
        throw failure;
    }

    private IMAPProtocol signIn(Socket socket) throws IOException, ProtocolException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(GREETING_MILLIS);
        boolean isSecure = account.url().getScheme().equals("imaps");
        var protocol = new BoundedProtocol(isSecure ? startTls(socket) : socket);
        if (!protocol.readResponse().isOK()) {
            throw SyncFailure.SERVER_FAILED.because(
                    "This is not an IMAP server, or it is refusing connections. Check the address and the port.");
        }
        protocol.capability();
        if (!isSecure && protocol.hasCapability("STARTTLS")) {
            protocol.simpleCommand("STARTTLS", null);
            protocol = new BoundedProtocol(startTls(socket));
            protocol.capability();
        } else if (!isSecure) {
            account.requireUnencryptedAllowed();
        }
        socket.setSoTimeout(READ_MILLIS);
        boolean offeredId = protocol.hasCapability("ID");
        authenticate(protocol, account.settings().user(), account.settings().password());
        protocol.capability();
        if (offeredId || protocol.hasCapability("ID")) {
            // NetEase opens no folder for a client without a name. A refusal elsewhere does no harm.
            protocol.command("ID (\"name\" \"Datapunk Lake\")", null);
        }
        return protocol;
    }

    /** The server's own words are left out, because they could repeat the password in any encoding. */
    private static void authenticate(IMAPProtocol protocol, String user, String password) throws IOException {
        try {
            if (protocol.hasCapability("AUTH=PLAIN")) {
                protocol.authplain(null, user, password);
            } else if (!protocol.hasCapability("LOGINDISABLED")) {
                protocol.login(encodeUtf8(user), encodeUtf8(password));
            } else {
                throw SyncFailure.SIGN_IN_REFUSED.because(
                        "The server accepts no passwords here. It may require TLS, or OAuth, which the lake does not support.");
            }
        } catch (ConnectionException _) {
            throw new EOFException();
        } catch (ProtocolException e) {
            throw TEMPORARY.matcher(String.valueOf(e.getMessage())).find()
                    ? SyncFailure.SERVER_FAILED.because("The server is busy or cannot check passwords at the moment.")
                    : SyncFailure.SIGN_IN_REFUSED.because(
                            "The server refused the user name or password. Many providers need an app password, and IMAP turned on in their settings.");
        }
    }

    /** For LOGIN, Angus sends the low byte of each character. */
    private static String encodeUtf8(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    private Socket startTls(Socket plain) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, account.loadTrust().getTrustManagers(), null);
            var socket = (SSLSocket)
                    context.getSocketFactory().createSocket(plain, account.url().getHost(), plain.getPort(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket;
        } catch (GeneralSecurityException e) {
            throw new SSLException(e);
        }
    }
}
