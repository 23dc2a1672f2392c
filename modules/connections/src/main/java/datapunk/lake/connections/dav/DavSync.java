package datapunk.lake.connections.dav;

import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.bus.connections.FolderCount.LeftOut;
import datapunk.lake.bus.connections.FolderCount.Reason;
import datapunk.lake.connections.dav.DavClient.DavCollection;
import datapunk.lake.connections.dav.DavClient.Listing;
import datapunk.lake.connections.dav.DavClient.Resource;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One sync of several collections. The cursor {@code token:COLLECTION} has a sync token, and {@code
 * resource:COLLECTION:PATH} has an ETag and the keys of the resource's parts. Both values start with the epoch.
 */
final class DavSync {
    private static final int BATCH_SIZE = 100;

    private final DavClient client;
    private final SyncTarget target;
    private final ChangeSet changes;
    private final Path download;
    private final String epoch;
    private final Map<String, String> cursors = new HashMap<>();
    private final Set<String> before = new HashSet<>();
    private final Set<String> after = new HashSet<>();

    /** The parts of the resources that are absent, although the server has not said that they were deleted. */
    private final Set<String> unlisted = new HashSet<>();

    /** The keys of the resources that the server lists, but answers 404 for. */
    private final Set<String> notFound = new HashSet<>();

    private final List<FolderCount> counts = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    DavSync(DavClient client, SyncTarget target) throws IOException {
        this.client = client;
        this.target = target;
        this.changes = new ChangeSet(target);
        this.download = target.createFile();
        this.epoch = target.epoch() + ":";
    }

    void run(List<DavCollection> collections) throws IOException {
        for (DavCollection collection : collections) {
            Map<String, String> known = target.readCursors(toPrefix(collection));
            try {
                sync(collection, known);
            } catch (BadResponseException e) {
                problems.add("\"" + collection.name() + "\" could not be listed. " + e.getMessage());
            }
            known.forEach((key, value) -> (cursors.containsKey(key) ? before : after).addAll(listParts(value)));
        }
        before.removeAll(after); // An appointment that has moved is still in another resource.
        Set<String> deleted = new HashSet<>(before);
        deleted.removeAll(unlisted);
        changes.cancel(before, deleted, after);
        changes.commit(cursors, counts);
        if (!problems.isEmpty()) {
            String more = problems.size() == 1 ? "" : " There were " + problems.size() + " problems in all.";
            throw SyncFailure.SERVER_FAILED.because(problems.getFirst() + more + " Everything else was synced.");
        }
    }

    private static String toPrefix(DavCollection collection) {
        return "resource:" + Part.hash(collection.id()) + ":";
    }

    private static String toKey(DavCollection collection, Resource resource) {
        return toPrefix(collection) + Part.hash(URI.create(resource.url()).getPath());
    }

    private static List<String> listParts(String cursor) {
        return Stream.of(cursor.split(" ", -1)).skip(1).toList();
    }

    private void sync(DavCollection collection, Map<String, String> known) throws IOException {
        target.reportProgress(collection.name(), 0, 0);
        String prefix = toPrefix(collection);
        String tokenKey = "token:" + Part.hash(collection.id());
        String token = target.readCursors(tokenKey).getOrDefault(tokenKey, "");
        Listing listing = client.list(collection.url(), token.startsWith(epoch) ? token.substring(epoch.length()) : "");
        Map<String, Resource> present = listing.present();
        List<Resource> wanted = new ArrayList<>();
        present.forEach((id, resource) -> {
            if (resource.tag().isEmpty()
                    || listing.deleted().contains(id)
                    || !known.getOrDefault(prefix + id, "").startsWith(epoch + resource.tag())) {
                wanted.add(resource);
            }
        });
        int earlierProblems = problems.size();
        changes.startFile(collection.name());
        for (int done = 0; done < wanted.size(); done += BATCH_SIZE) {
            target.reportProgress(collection.name(), done, wanted.size());
            fetch(collection, wanted.subList(done, Math.min(wanted.size(), done + BATCH_SIZE)));
        }
        forgetAbsent(prefix, known, listing);
        counts.add(count(collection, present.size(), wanted));
        // With the old token, the next sync tries the failed resources again and skips the others by their ETags.
        if (problems.size() == earlierProblems) {
            cursors.put(tokenKey, epoch + listing.token());
        }
    }

    /**
     * Only a reported deletion is certain. A GET would prove nothing, because Open-Xchange can answer 404 for what has
     * only left its period.
     */
    private void forgetAbsent(String prefix, Map<String, String> known, Listing listing) {
        known.forEach((key, value) -> {
            String id = key.substring(prefix.length());
            boolean isAbsent = !listing.present().containsKey(id) || notFound.contains(key);
            if (isAbsent && listing.deleted().contains(id)) {
                cursors.put(key, "");
            } else if (isAbsent && (listing.isFresh() || notFound.contains(key))) {
                cursors.put(key, "");
                unlisted.addAll(listParts(value));
            }
        });
    }

    /** The lake already had the resources that were not wanted. Each that is still missing has added a problem. */
    private FolderCount count(DavCollection collection, int total, List<Resource> wanted) {
        List<String> lacking = wanted.stream()
                .map(resource -> toKey(collection, resource))
                .filter(key -> cursors.getOrDefault(key, "").isEmpty())
                .toList();
        var absent = new LeftOut(
                Reason.NOT_FOUND, lacking.stream().filter(notFound::contains).count());
        return FolderCount.of(collection.name(), total, total - lacking.size(), List.of(absent));
    }

    private void fetch(DavCollection collection, List<Resource> batch) throws IOException {
        for (Resource resource : fetchTogether(collection, batch)) {
            try {
                client.http().download(URI.create(resource.url()), download);
                addDownload(collection, resource);
            } catch (BadResponseException e) {
                if (e.status() == 404) {
                    notFound.add(toKey(collection, resource)); // iCloud lists entries that it does not have.
                } else {
                    problems.add("An entry of \"" + collection.name() + "\" could not be read. " + e.getMessage());
                }
            }
        }
    }

    /** Returns the resources that are left, because one that is damaged or large can spoil the whole response. */
    private Collection<Resource> fetchTogether(DavCollection collection, List<Resource> batch) throws IOException {
        Map<String, Resource> left = new HashMap<>();
        batch.forEach(resource -> left.put(URI.create(resource.url()).getPath(), resource));
        try {
            client.fetch(collection.url(), batch, response -> {
                String path = response.url().getPath();
                String data = response.text("prop/" + client.protocol().data());
                Resource resource = left.get(path);
                if (resource != null && !data.isEmpty()) {
                    Files.writeString(download, data);
                    addDownload(collection, resource);
                    left.remove(path);
                }
            });
            return left.values();
        } catch (BadResponseException _) {
            return left.values();
        }
    }

    private void addDownload(DavCollection collection, Resource resource) throws IOException {
        Set<String> keys = changes.addResource(download);
        after.addAll(keys);
        cursors.put(toKey(collection, resource), epoch + resource.tag() + " " + String.join(" ", keys));
    }
}
