package datapunk.lake.bus.store.live;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code store} about webhooks. Those that name one may fail with {@code webhook-unknown}. */
public final class WebhookApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Adds a webhook that gets the events from now on; fault {@code too-many-webhooks}. */
    public static final Call<Webhook, WebhookStatus> ADD = new Call<>("store.webhook.add", SHORT);

    /** The webhooks of an account, oldest first. */
    public static final Call<ListWebhooks, Webhooks> LIST = new Call<>("store.webhooks.list", SHORT);

    /** One webhook. */
    public static final Call<WebhookId, WebhookStatus> READ = new Call<>("store.webhook.read", SHORT);

    /** Removes a webhook. */
    public static final Call<WebhookId, Done> REMOVE = new Call<>("store.webhook.remove", SHORT);

    /** Notes how a test went. After a good one, what waits is due at once. */
    public static final Call<WebhookTested, WebhookStatus> NOTE_TEST = new Call<>("store.test.note", SHORT);

    /** Claims the webhooks of all accounts for which events are due. A claim that is not renewed ends after 30 seconds. */
    public static final Call<ClaimWebhooks, Webhooks> CLAIM = new Call<>("store.webhooks.claim", SHORT);

    /** Notes how far a webhook has come, and renews or ends its claim. To a claim that was lost it is unknown. */
    public static final Call<AdvanceWebhook, Done> ADVANCE = new Call<>("store.webhook.advance", SHORT);

    private WebhookApi() {}

    /** Names a webhook. */
    public record WebhookId(Owner owner, UUID id) implements BusMessage {}

    /** Asks for all webhooks. */
    public record ListWebhooks(Owner owner) implements BusMessage {}

    /** Asks for work. @param claim new each time */
    public record ClaimWebhooks(UUID claim) implements BusMessage {}

    /** A test was posted. */
    public record WebhookTested(WebhookId webhook, PostResult result) implements BusMessage {}

    /**
     * Asks to move a mark.
     *
     * @param result of the event that was posted since, if one was
     * @param rest if given, the claim ends, and nothing is due for so long
     */
    public record AdvanceWebhook(
            WebhookId webhook, UUID claim, long mark, Optional<PostResult> result, Optional<Duration> rest)
            implements BusMessage {}

    /**
     * How one request went.
     *
     * @param at UTC milliseconds
     * @param outcome {@link #DELIVERED}, or a stable code that says why not
     * @param status of HTTP; 0 without an answer
     */
    public record PostResult(@JsonField(time = true) long at, String outcome, int status) {
        /** The outcome of a status from 200 to 299. */
        public static final String DELIVERED = "delivered";

        /** Whether the receiver has taken it. */
        public boolean isDelivered() {
            return outcome.equals(DELIVERED);
        }
    }

    /**
     * A webhook and how far it has come.
     *
     * @param mark id of the last event that it has had or does not want
     * @param waiting number of events after the mark, wanted or not
     * @param missed number of events, wanted or not, that left the log before their turn
     * @param failures number of attempts that have failed in a row
     * @param due no attempt is made before it, UTC milliseconds
     */
    public record WebhookStatus(
            Webhook webhook,
            long mark,
            long delivered,
            long waiting,
            long missed,
            int failures,
            long due,
            Optional<PostResult> last)
            implements BusMessage {}

    /** Some webhooks. */
    public record Webhooks(List<WebhookStatus> webhooks) implements BusMessage {
        public Webhooks {
            webhooks = List.copyOf(webhooks);
        }
    }
}
