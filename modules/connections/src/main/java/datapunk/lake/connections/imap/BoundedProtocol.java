package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Properties;
import org.eclipse.angus.mail.gimap.protocol.GmailProtocol;
import org.eclipse.angus.mail.iap.Argument;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.FetchItem;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;
import org.jspecify.annotations.Nullable;

/** Angus Mail's protocol on a socket of ours. It limits the responses to a command, which Angus holds in memory. */
final class BoundedProtocol extends IMAPProtocol {
    private static final int MAX_BYTES = 8 << 20;
    private static final int FIRST_BYTES = 256;
    private long used;

    BoundedProtocol(Socket socket) throws IOException {
        super(
                socket.getInputStream(),
                new PrintStream(socket.getOutputStream(), false, StandardCharsets.ISO_8859_1),
                new Properties(),
                false);
    }

    @Override
    public String writeCommand(String command, @Nullable Argument arguments) throws IOException, ProtocolException {
        used = 0;
        return super.writeCommand(command, arguments);
    }

    @Override
    public FetchItem[] getFetchItems() {
        return new FetchItem[] {GmailProtocol.LABELS_ITEM};
    }

    @Override
    protected ByteArray getResponseBuffer() {
        reserve(FIRST_BYTES);
        return new ByteArray(FIRST_BYTES) {
            @Override
            public void grow(int bytes) {
                reserve(bytes);
                super.grow(bytes);
            }
        };
    }

    private void reserve(int bytes) {
        used += bytes;
        if (used > MAX_BYTES) {
            throw SyncFailure.SERVER_FAILED.because("The server sent more than 8 MiB in response to one command.");
        }
    }
}
