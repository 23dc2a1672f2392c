package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.media.MediaApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import datapunk.lake.web.media.MediaLink;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Links that start one export, for browsers, which cannot send a header with a download. */
final class ExportLinks {
    static final Fault INVALID =
            Fault.user("export-link-invalid", "This link has expired or was already used. Start the export again.");

    private static final Duration VALIDITY = Duration.ofMinutes(1);
    /** No item has this time, so the link of a photo never opens an export. */
    private static final long EXPORT = Long.MIN_VALUE + 1;

    /** The right to one export, which ends with the session or token of this hash. */
    record Permit(Owner owner, Optional<String> secretHash, UUID id) {}

    private final Bus bus;

    ExportLinks(Bus bus) {
        this.bus = bus;
    }

    Future<String> seal(Permit permit) {
        var link = new MediaLink(permit.owner(), Instant.now().plus(VALIDITY), permit.secretHash());
        var id = new ItemId(EXPORT, permit.id());
        return bus.ask(MediaApi.LINK_KEY, new MediaApi.Account(permit.owner()))
                .map(key -> id.text() + "." + link.seal(key.bytes(), id));
    }

    Future<Permit> open(String text) {
        int dot = text.indexOf('.');
        String token = text.substring(dot + 1);
        ItemId id = ItemId.parse(text.substring(0, Math.max(dot, 0)))
                .filter(found -> found.time() == EXPORT)
                .orElseThrow(INVALID::exception);
        return MediaLink.verify(bus, token, id, Instant.now(), INVALID)
                .map(link -> new Permit(link.owner(), link.secretHash(), id.item()));
    }
}
