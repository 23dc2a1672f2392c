package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncFailure;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.eclipse.angus.mail.iap.Argument;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.protocol.FetchItem;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.jspecify.annotations.Nullable;

/** Angus Mail's protocol on a socket of ours. It limits the responses to a command, which Angus holds in memory. */
final class BoundedProtocol extends IMAPProtocol {
    private static final int MAX_BYTES = 8 << 20;
    private static final int FIRST_BYTES = 256;
    private static final int MAX_STEPS = 2_000;

    /** Angus's own provider for Gmail cannot parse a system label without quotation marks, which Google documents. */
    private static final FetchItem LABELS = new FetchItem("X-GM-LABELS", null) {
        @Override
        public Object parseItem(FetchResponse response) {
            List<String> labels = new ArrayList<>();
            boolean isList = response.isNextNonSpace('(');
            while (isList && !response.isNextNonSpace(')')) {
                labels.add((response.isNextNonSpace('\\') ? "\\" : "") + response.readAtomString());
            }
            return labels.toArray(String[]::new);
        }
    };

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
    public Response readResponse() throws IOException, ProtocolException {
        var response = new IMAPResponse(this);
        return response.keyEquals("FETCH") ? new BoundedFetch(response, this) : response;
    }

    /** Angus's parser can loop and fill the heap on malformed items. Each of its steps skips spaces first. */
    private static final class BoundedFetch extends FetchResponse {
        private int steps;
        private int reached;

        BoundedFetch(IMAPResponse response, IMAPProtocol protocol) throws IOException, ProtocolException {
            super(response, new FetchItem[] {LABELS}, protocol);
        }

        @Override
        public void skipSpaces() {
            if (++steps > MAX_STEPS || index < reached) {
                throw SyncFailure.SERVER_FAILED.because("The server sent a malformed response.");
            }
            reached = index;
            super.skipSpaces();
        }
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
