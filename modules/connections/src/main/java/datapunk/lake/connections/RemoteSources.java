package datapunk.lake.connections;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.connections.dav.DavSource;
import datapunk.lake.connections.dav.IcsSource;
import datapunk.lake.connections.imap.ImapSource;
import datapunk.lake.connections.oauth.MicrosoftAuthority;
import datapunk.lake.connections.oauth.RefreshedTokens;
import datapunk.lake.connections.oauth.TokenStore;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Calls the protocol of a connection under its owner's address rules, and explains its failures without secrets. */
final class RemoteSources {
    private static final int MAX_DETAIL = 600;
    private final Map<Kind, RemoteSource> sources = new EnumMap<>(Kind.class);

    RemoteSources() {
        sources.put(Kind.IMAP, new ImapSource());
        sources.put(Kind.ICS, new IcsSource());
        sources.put(Kind.CALDAV, DavSource.CALDAV);
        sources.put(Kind.CARDDAV, DavSource.CARDDAV);
    }

    private interface Request<T> {
        T send() throws IOException;
    }

    /** A test has no next attempt, so it does not tell apart the failures that differ only in when that is. */
    List<ConnectionsApi.Folder> listFolders(Owner owner, ConnectionSettings settings, Optional<TokenStore> tokens) {
        RemoteAccount account = open(owner, settings, tokens);
        try {
            return call(account.url(), settings, () -> find(settings).listFolders(account));
        } catch (FaultException e) {
            if (e.fault().code().equals(SyncFailure.SIGN_IN_FAILED.code())) {
                throw SyncFailure.SIGN_IN_REFUSED.because(e.fault().detail());
            }
            throw e.fault().code().equals(SyncFailure.LIMIT_REACHED.code())
                    ? SyncFailure.SERVER_FAILED.because(e.fault().detail())
                    : e;
        }
    }

    void sync(Owner owner, ConnectionSettings settings, Optional<TokenStore> tokens, SyncTarget target) {
        RemoteAccount account = open(owner, settings, tokens);
        call(account.url(), settings, () -> {
            find(settings).sync(account, target);
            return Done.DONE;
        });
    }

    ConnectionsApi.SignIn signIn(SignInTickets tickets, String ticket) {
        return tickets.advance(
                new MicrosoftAuthority(open(tickets.owner(), tickets.settings(), Optional.empty())), ticket);
    }

    private RemoteSource find(ConnectionSettings settings) {
        return Objects.requireNonNull(sources.get(settings.kind()));
    }

    private static RemoteAccount open(Owner owner, ConnectionSettings settings, Optional<TokenStore> tokens) {
        Predicate<InetAddress> allowed =
                address -> OutboundAddresses.allows(address, owner.equals(Owner.ADMINISTRATOR));
        var authority = new MicrosoftAuthority(new RemoteAccount(settings, allowed));
        return new RemoteAccount(settings, allowed, tokens.map(store -> new RefreshedTokens(authority, store)));
    }

    private static <T> T call(URI url, ConnectionSettings settings, Request<T> request) {
        try {
            return request.send();
        } catch (IOException e) {
            throw SyncFailure.explainNetwork(url, e);
        } catch (FaultException e) {
            for (SyncFailure quoting : List.of(SyncFailure.SERVER_FAILED, SyncFailure.LIMIT_REACHED)) {
                if (e.fault().code().equals(quoting.code())) {
                    throw quoting.because(maskSecrets(e.fault().detail(), settings.password()));
                }
            }
            throw e;
        }
    }

    /** A message may quote the server, which may quote the password. */
    private static String maskSecrets(String detail, String password) {
        String masked = (password.isEmpty() ? detail : detail.replace(password, "•••")).replaceAll("\\p{Cc}", " ");
        return masked.length() > MAX_DETAIL ? masked.substring(0, MAX_DETAIL) + "…" : masked;
    }
}
