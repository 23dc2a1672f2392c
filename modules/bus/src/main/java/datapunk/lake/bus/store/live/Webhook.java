package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.Owner;
import java.net.URI;
import java.util.UUID;

/**
 * An address to which the lake posts events.
 *
 * @param url may hold a user and a password
 * @param secret with which they are signed
 */
public record Webhook(Owner owner, UUID id, URI url, String secret, EventFilter filter) implements BusMessage {
    /** Neither secret nor address: the path of a webhook is often its key. */
    @Override
    public String toString() {
        return "Webhook[" + id + "]";
    }
}
