package datapunk.lake.connections.dav;

import datapunk.lake.bus.connections.ConnectionsApi.Folder;
import datapunk.lake.connections.source.RemoteAccount;
import datapunk.lake.connections.source.RemoteSource;
import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.timeline.calendar.Occurrences;
import datapunk.lake.timeline.calendar.Series;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;

/** A calendar that is published as one file. */
public final class IcsSource implements RemoteSource {
    /** A time without a zone may have passed this much earlier than in UTC. */
    private static final Duration MAX_OFFSET = Duration.ofHours(14);

    private static final Duration HORIZON = Duration.ofDays(36_500);

    /** Creates the source. */
    public IcsSource() {}

    @Override
    public List<Folder> listFolders(RemoteAccount account) throws IOException {
        try (var http = new HttpSession(account, HttpSession.TEST_LIMIT)) {
            http.send("GET", account.url(), 0, "", (_, body) -> PartReader.read(body, _ -> false));
            return List.of();
        } catch (BadResponseException e) {
            throw e.toFailure();
        }
    }

    @Override
    public void sync(RemoteAccount account, SyncTarget target) throws IOException {
        try (var http = new HttpSession(account, HttpSession.SYNC_LIMIT)) {
            Path download = target.createFile();
            http.download(account.url(), download);
            var changes = new ChangeSet(target);
            changes.addFeed(download, IcsSource::isUpcoming);
            changes.commit(new HashMap<>());
        } catch (BadResponseException e) {
            throw e.toFailure();
        }
    }

    /** Feeds drop old appointments, so only one with an occurrence that has not begun counts as cancelled. */
    private static boolean isUpcoming(ItemRecord item) {
        if (item.span().start().isEmpty()) {
            return false;
        }
        var values = new JsonObject(item.attributes());
        var zone = ZoneId.of(values.getString("timeZone", "UTC"));
        var series = new Series(
                item.span(),
                zone,
                values.getString("RRULE", ""),
                values.getString("RDATE", ""),
                values.getString("EXDATE", ""));
        long now = System.currentTimeMillis() + (values.containsKey("floating") ? MAX_OFFSET.toMillis() : 0);
        return new Occurrences(series)
                .between(now, now + HORIZON.toMillis())
                .anyMatch(span -> span.start().orElse(0) > now);
    }
}
