package datapunk.lake.connections.dav;

import datapunk.lake.connections.source.SyncFailure;
import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The requests of CalDAV (RFC 4791) or CardDAV (RFC 6352). All of them only read. */
record DavClient(HttpSession http, DavSource protocol) {
    private static final int MAX_COLLECTIONS = 1000;

    /** A calendar or an address book. */
    record DavCollection(URI url, String name) {
        /** The ID has no host, because providers move accounts between hosts. */
        String id() {
            return url.getPath().replaceFirst("/?$", "/");
        }
    }

    /** A file in a collection, with the hash of its ETag, which is empty if it has none. */
    record Resource(String url, String tag) {}

    /**
     * The resources of a collection by the hashes of their paths.
     *
     * @param deleted those that the server has reported as deleted
     * @param isFresh whether no earlier token was accepted, so that deletions may have gone unreported
     */
    record Listing(Map<String, Resource> present, Set<String> deleted, boolean isFresh, String token) {}

    /** Finds the collections from the address of a server, a user or one collection (RFC 6764). */
    List<DavCollection> discover(URI address) throws IOException {
        URI wellKnown = address.resolve("/.well-known/" + protocol.service());
        boolean isRoot = address.getPath().length() <= 1;
        try {
            return discoverAt(isRoot ? wellKnown : address);
        } catch (BadResponseException e) {
            // A collection that is gone or broken must not be replaced by all the others.
            if (!isRoot && !Set.of(200, 405, 501).contains(e.status())) {
                throw e;
            }
            return discoverAt(isRoot ? address.resolve("/") : wellKnown);
        }
    }

    private List<DavCollection> discoverAt(URI url) throws IOException {
        String homeSet = protocol.collection() + "-home-set";
        DavResponse start = describe(url, "<resourcetype/><displayname/><current-user-principal/><c:" + homeSet + "/>");
        Map<String, DavCollection> found = new TreeMap<>();
        addCollection(start, found);
        if (found.isEmpty()) {
            List<URI> homes = start.listLinks(homeSet);
            List<URI> users = start.listLinks("current-user-principal");
            if (homes.isEmpty() && !users.isEmpty()) {
                homes = describe(users.getFirst(), "<c:" + homeSet + "/>").listLinks(homeSet);
            }
            for (URI home : homes.isEmpty() ? List.of(start.base()) : homes) {
                find(home, 1, "<resourcetype/><displayname/>", response -> addCollection(response, found));
            }
        }
        if (found.isEmpty()) {
            throw SyncFailure.FOLDER_MISSING.because("The server has no " + protocol.noun() + " at this address.");
        }
        return List.copyOf(found.values());
    }

    private void addCollection(DavResponse response, Map<String, DavCollection> found) throws IOException {
        if (response.has("resourcetype/" + protocol.collection())) {
            String name =
                    response.text("prop/displayname").replaceAll("\\s+", " ").replaceFirst("(?s)(.{100}).*", "$1");
            var collection = new DavCollection(response.url(), name.isEmpty() ? protocol.noun() : name);
            found.put(collection.id(), collection);
        }
        if (found.size() > MAX_COLLECTIONS) {
            throw new BadResponseException("The account has more than " + MAX_COLLECTIONS + " collections.");
        }
    }

    private DavResponse describe(URI url, String properties) throws IOException {
        var first = new AtomicReference<@Nullable DavResponse>();
        find(url, 0, properties, response -> first.compareAndSet(null, response));
        DavResponse response = first.get();
        if (response == null || response.hasStatus(404) || response.has("resourcetype/deleted-calendar")) {
            throw new BadResponseException(404);
        }
        return response;
    }

    /**
     * Lists all resources, and the deletions since a token. The changes alone could not prove that the lake has
     * everything. They are asked for first, so that the new token covers whatever happens between the two requests.
     */
    Listing list(URI collection, String token) throws IOException {
        Listing listing = findChanges(collection, token);
        try {
            var all = new Listing(new HashMap<>(), new HashSet<>(), true, "");
            find(collection, 1, "<getetag/><resourcetype/>", response -> addResource(response, all));
            listing.present().putAll(all.present());
        } catch (BadResponseException e) {
            // A server may refuse a long listing, and yet send it in pages as the changes since the beginning.
            if (!listing.isFresh()) {
                listing.present().putAll(listChanges(collection, "").present());
            } else if (listing.token().isEmpty()) {
                throw e;
            }
        }
        Part.checkCount(listing.present().size());
        return listing;
    }

    /** Servers refuse an expired token or an unknown report in many ways. Without the report, the result is empty. */
    private Listing findChanges(URI collection, String token) throws IOException {
        try {
            return listChanges(collection, token);
        } catch (BadResponseException _) {
            return token.isEmpty()
                    ? new Listing(new HashMap<>(), new HashSet<>(), true, "")
                    : findChanges(collection, "");
        }
    }

    /** Status 507 says that another page follows (RFC 6578). */
    private Listing listChanges(URI collection, String since) throws IOException {
        var listing = new Listing(new HashMap<>(), new HashSet<>(), since.isEmpty(), since);
        String token = since;
        var hasMore = new AtomicBoolean(true);
        while (hasMore.getAndSet(false)) {
            String query = wrap("sync-token", token) + "<sync-level>1</sync-level><prop><getetag/></prop>";
            String next = send(collection, "sync-collection", 0, query, response -> {
                if (response.hasStatus(507)) {
                    hasMore.set(true);
                } else {
                    addResource(response, listing);
                }
            });
            if (next.isEmpty() || next.length() > 4000 || (hasMore.get() && next.equals(token))) {
                throw new BadResponseException("The server sent no usable sync token.");
            }
            token = next;
        }
        return new Listing(listing.present(), listing.deleted(), listing.isFresh(), token);
    }

    private static void addResource(DavResponse response, Listing listing) throws IOException {
        URI url = response.url();
        boolean isItself = response.base()
                .getPath()
                .replaceFirst("/$", "")
                .equals(url.getPath().replaceFirst("/$", ""));
        if (response.hasStatus(507) || (isItself && response.has("response/status") && !response.hasStatus(200))) {
            throw new BadResponseException("The server did not list everything.");
        }
        String id = Part.hash(url.getPath());
        if (response.hasStatus(404)) {
            listing.present().remove(id);
            listing.deleted().add(id);
        } else if (!isItself && !url.getPath().endsWith("/") && !response.has("resourcetype/collection")) {
            String tag = response.text("prop/getetag");
            listing.present().put(id, new Resource(url.toString(), tag.isEmpty() ? "" : Part.hash(tag)));
        }
        Part.checkCount(listing.present().size() + listing.deleted().size());
    }

    void fetch(URI collection, Collection<Resource> resources, DavResponse.Visitor visitor) throws IOException {
        var query = new StringBuilder("<prop><getetag/><c:" + protocol.data() + "/></prop>");
        for (Resource resource : resources) {
            query.append(wrap("href", URI.create(resource.url()).getRawPath()));
        }
        send(collection, "c:" + protocol.collection() + "-multiget", 0, query.toString(), visitor);
    }

    private void find(URI url, int depth, String properties, DavResponse.Visitor visitor) throws IOException {
        send(url, "propfind", depth, "<prop>" + properties + "</prop>", visitor);
    }

    private String send(URI url, String root, int depth, String query, DavResponse.Visitor visitor) throws IOException {
        String xml = "<%s xmlns=\"DAV:\" xmlns:c=\"urn:ietf:params:xml:ns:%s\">%s</%s>"
                .formatted(root, protocol.service(), query, root);
        String method = root.equals("propfind") ? "PROPFIND" : "REPORT";
        return http.send(method, url, depth, xml, (base, body) -> DavResponse.readAll(base, body, visitor));
    }

    private static String wrap(String element, String text) {
        return "<" + element + ">" + text.replace("&", "&amp;").replace("<", "&lt;") + "</" + element + ">";
    }
}
