package datapunk.lake.bus.store.share;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.model.Owner;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * A share link, without its token.
 *
 * @param title may be empty
 * @param lastUsed exact to a minute
 */
public record Share(
        Owner owner,
        UUID id,
        String title,
        ShareContent content,
        Optional<String> passwordHash,
        Instant created,
        Instant expires,
        Optional<Instant> lastUsed)
        implements BusMessage {}
