package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.SyncFailure;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;

/** Opens IMAP connections to an allowed address, secures them and signs in. It has one connection at a time. */
final class ImapConnector implements Closeable {
    private static final int CONNECT_MILLIS = 8_000;
    private static final int GREETING_MILLIS = 20_000;
    private static final int READ_MILLIS = 300_000;

    private final RemoteAccount account;
    private Socket connection = new Socket();
    private String greeting = "";

    ImapConnector(RemoteAccount account) {
        this.account = account;
    }

    /** Closes the last connection, and signs in on a new one. A second attempt gets its own, because iCloud may drop the first. */
    IMAPProtocol signIn() throws IOException, ProtocolException {
        for (int attempt = 0; ; attempt++) {
            connection.close();
            connection = connect();
            IMAPProtocol protocol = secure(connection);
            // An organisation's own Exchange server takes passwords, and does not offer OAuth.
            boolean isMicrosoft = isExchange() && protocol.hasCapability("AUTH=XOAUTH2");
            boolean offeredId = protocol.hasCapability("ID");
            if (new ImapLogin(account, isMicrosoft).attempt(protocol, attempt)) {
                protocol.capability();
                if (offeredId || protocol.hasCapability("ID")) {
                    // NetEase opens no folder for a client without a name. A refusal elsewhere does no harm.
                    protocol.command("ID (\"name\" \"Datapunk Lake\")", null);
                }
                return protocol;
            }
        }
    }

    /** Returns whether the server has greeted as Microsoft Exchange, as Outlook.com and Microsoft 365 do too. */
    boolean isExchange() {
        return greeting.contains("Microsoft Exchange");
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

    private IMAPProtocol secure(Socket socket) throws IOException, ProtocolException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(GREETING_MILLIS);
        boolean isSecure = account.url().getScheme().equals("imaps");
        var protocol = new BoundedProtocol(isSecure ? startTls(socket) : socket);
        Response first = protocol.readResponse();
        greeting = first.toString();
        if (!first.isOK()) {
            ServerLimits.check(greeting);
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
        return protocol;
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
