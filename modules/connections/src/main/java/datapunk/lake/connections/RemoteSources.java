package datapunk.lake.connections;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionSettings.Kind;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.connections.dav.DavSource;
import datapunk.lake.connections.dav.IcsSource;
import datapunk.lake.connections.imap.ImapSource;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.edge.outbound.OutboundAddresses;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLException;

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
        T send(RemoteSource source, RemoteAccount account) throws IOException;
    }

    /** A test has no next attempt, so it does not tell apart the failures that differ only in when that is. */
    List<ConnectionsApi.Folder> listFolders(Owner owner, ConnectionSettings settings) {
        try {
            return call(owner, settings, RemoteSource::listFolders);
        } catch (FaultException e) {
            if (e.fault().code().equals(SyncFailure.SIGN_IN_FAILED.code())) {
                throw SyncFailure.SIGN_IN_REFUSED.because(e.fault().detail());
            }
            throw e.fault().code().equals(SyncFailure.LIMIT_REACHED.code())
                    ? SyncFailure.SERVER_FAILED.because(e.fault().detail())
                    : e;
        }
    }

    void sync(Owner owner, ConnectionSettings settings, SyncTarget target) {
        call(owner, settings, (source, account) -> {
            source.sync(account, target);
            return Done.DONE;
        });
    }

    private <T> T call(Owner owner, ConnectionSettings settings, Request<T> request) {
        var account = new RemoteAccount(
                settings, address -> OutboundAddresses.allows(address, owner.equals(Owner.ADMINISTRATOR)));
        String host = account.url().getHost();
        try {
            return request.send(Objects.requireNonNull(sources.get(settings.kind())), account);
        } catch (UnknownHostException _) {
            throw SyncFailure.HOST_UNKNOWN.because(
                    "The host " + host + " was not found. Check its spelling and the network.");
        } catch (SSLException _) {
            throw SyncFailure.TLS_FAILED.because(
                    "No secure connection to " + host
                            + " could be made. Check the port, and that its certificate is valid for this name. For a private server, add its certificate.");
        } catch (IOException _) {
            throw SyncFailure.SERVER_UNREACHABLE.because("The server " + host
                    + " does not answer, or has closed the connection. Check the address, the port and the network.");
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
