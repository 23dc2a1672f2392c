package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.RemoteAccount;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.eclipse.angus.mail.iap.BadCommandException;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.ConnectionException;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;
import org.eclipse.angus.mail.imap.protocol.Item;
import org.eclipse.angus.mail.imap.protocol.MailboxInfo;
import org.eclipse.angus.mail.imap.protocol.UID;
import org.eclipse.angus.mail.imap.protocol.UIDSet;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/** Sends commands. Whenever it is not signed in, it first does that and returns to the open folder. */
final class ImapSession implements Closeable {
    /** The emails in one command. RFC 7162 asks clients to stay within 8,192 bytes, and RFC 9738 lets them ask for 1,000. */
    static final int PAGE = 500;

    private static final int MAX_RECONNECTS = 30;

    private final ImapConnector connector;
    private @Nullable IMAPProtocol signedIn;
    private @Nullable String folder;
    private long uidValidity;
    private int reconnects;

    /** A command and the reading of its responses. */
    interface Exchange<T extends @Nullable Object> {
        T run(IMAPProtocol protocol) throws ProtocolException;
    }

    ImapSession(RemoteAccount account) {
        connector = new ImapConnector(account);
    }

    /** Divides UIDs into those of one command each. */
    static List<int[]> divide(RoaringBitmap uids) {
        int[] all = uids.toArray();
        List<int[]> pages = new ArrayList<>();
        for (int from = 0; from < all.length; from += PAGE) {
            pages.add(Arrays.copyOfRange(all, from, Math.min(all.length, from + PAGE)));
        }
        return pages;
    }

    private IMAPProtocol open() throws IOException, ProtocolException {
        if (signedIn == null) {
            IMAPProtocol protocol = connector.signIn();
            if (folder != null && protocol.examine(folder).uidvalidity != uidValidity) {
                throw new EOFException();
            }
            signedIn = protocol;
        }
        return signedIn;
    }

    /** Exchange ends a session when its access token expires. The command is then repeated with a new one. */
    <T extends @Nullable Object> T run(Exchange<T> exchange) throws IOException, ProtocolException {
        try {
            return runOnce(exchange);
        } catch (ProtocolException e) {
            if (!String.valueOf(e.getMessage()).contains("AccessTokenExpired")) {
                throw e;
            }
            signedIn = null;
            return runOnce(exchange);
        }
    }

    private <T extends @Nullable Object> T runOnce(Exchange<T> exchange) throws IOException, ProtocolException {
        try {
            return exchange.run(open());
        } catch (ProtocolException e) {
            ServerLimits.check(String.valueOf(e.getMessage()));
            throw e;
        }
    }

    /** Returns whether the server has a capability. An asterisk at the end stands for any text. */
    boolean offers(String capability) throws IOException, ProtocolException {
        return run(protocol -> protocol.hasCapability(capability));
    }

    boolean isGmail() throws IOException, ProtocolException {
        return offers("X-GM-EXT-1");
    }

    boolean isExchange() throws IOException, ProtocolException {
        return run(_ -> connector.isExchange());
    }

    /** Opens a folder read-only. */
    MailboxInfo examine(String name) throws IOException, ProtocolException {
        folder = null;
        MailboxInfo info = run(protocol -> protocol.examine(name));
        folder = name;
        uidValidity = info.uidvalidity;
        return info;
    }

    /** Returns the responses to a command, unless it is refused, because those may be incomplete. */
    Optional<List<Response>> send(String command) throws IOException, ProtocolException {
        try {
            return Optional.of(run(protocol -> {
                List<Response> responses = List.of(protocol.command(command, null));
                // Angus puts a BYE after the result, which may have the reason.
                responses.stream()
                        .filter(one -> one.isTagged() && !one.isOK())
                        .map(Response::toString)
                        .forEach(ServerLimits::check);
                protocol.handleResult(responses.getLast());
                return responses;
            }));
        } catch (CommandFailedException _) {
            return Optional.empty();
        } catch (BadCommandException e) {
            if (!e.getResponse().toString().contains("[EXPUNGEISSUED]")) {
                throw e;
            }
            return Optional.empty();
        } catch (ConnectionException e) {
            // Dovecot ends the session at an email that it cannot read.
            if (e.getResponse().isSynthetic()) {
                throw e;
            }
            if (++reconnects > MAX_RECONNECTS) {
                throw ServerLimits.explain("The server has ended the session more than " + MAX_RECONNECTS + " times.");
            }
            signedIn = null;
            return Optional.empty();
        }
    }

    /** Returns the responses that have an item, by UID, unless the command is refused. */
    Optional<Map<Integer, FetchResponse>> fetch(String items, Class<? extends Item> needed, int... uids)
            throws IOException, ProtocolException {
        long[] unsigned = IntStream.of(uids).mapToLong(Integer::toUnsignedLong).toArray();
        return send("UID FETCH " + UIDSet.toString(UIDSet.createUIDSets(unsigned)) + " (UID " + items + ")")
                .map(responses -> {
                    Map<Integer, FetchResponse> found = new HashMap<>();
                    for (Response response : responses) {
                        if (response instanceof FetchResponse email
                                && email.getItem(needed) != null
                                && email.getItem(UID.class) != null) {
                            found.put((int) email.getItem(UID.class).uid, email);
                        }
                    }
                    return found;
                });
    }

    /** Ends the session, which the next command starts again. */
    void signOut() throws IOException, ProtocolException {
        if (signedIn != null) {
            signedIn.logout();
        }
        signedIn = null;
        reconnects = 0;
        connector.close();
    }

    @Override
    public void close() throws IOException {
        connector.close();
    }
}
