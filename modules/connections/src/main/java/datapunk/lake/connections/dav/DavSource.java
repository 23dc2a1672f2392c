package datapunk.lake.connections.dav;

import datapunk.lake.bus.connections.ConnectionsApi.Folder;
import datapunk.lake.connections.dav.DavClient.DavCollection;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** CalDAV or CardDAV, which differ only in these names. */
public record DavSource(String service, String collection, String data, String noun) implements RemoteSource {
    /** Calendars. */
    public static final DavSource CALDAV = new DavSource("caldav", "calendar", "calendar-data", "calendar");

    /** Address books. */
    public static final DavSource CARDDAV = new DavSource("carddav", "addressbook", "address-data", "address book");

    /** Nextcloud fills these with all accounts of its server, and with whomever the user has lately written to. */
    private static final List<String> GENERATED_BOOKS =
            List.of("/z-server-generated--system", "/z-app-generated--contactsinteraction--recent");

    /** Entering the address of a generated book is also a choice. */
    private static boolean isDefault(DavCollection collection, RemoteAccount account) {
        return GENERATED_BOOKS.stream()
                .noneMatch(book -> collection.id().endsWith(book + "/")
                        && !account.url().getPath().contains(book));
    }

    @Override
    public List<Folder> listFolders(RemoteAccount account) throws IOException {
        try (var http = new HttpSession(account, HttpSession.TEST_LIMIT)) {
            var client = new DavClient(http, this);
            return client.discover(account.url()).stream()
                    .map(found -> new Folder(found.id(), found.name(), isDefault(found, account)))
                    .toList();
        } catch (BadResponseException e) {
            throw e.toFailure();
        }
    }

    @Override
    public void sync(RemoteAccount account, SyncTarget target) throws IOException {
        try (var http = new HttpSession(account, HttpSession.SYNC_LIMIT)) {
            var client = new DavClient(http, this);
            Set<String> chosen = Set.copyOf(account.settings().folders());
            List<DavCollection> collections = client.discover(account.url()).stream()
                    .filter(found -> chosen.isEmpty() ? isDefault(found, account) : chosen.contains(found.id()))
                    .toList();
            new DavSync(client, target).run(collections);
            if (collections.size() < chosen.size()) {
                throw SyncFailure.FOLDER_MISSING.because("A chosen " + noun
                        + " is no longer on the server. Any others were synced. Edit the connection to choose again.");
            }
        } catch (BadResponseException e) {
            throw e.toFailure();
        }
    }
}
