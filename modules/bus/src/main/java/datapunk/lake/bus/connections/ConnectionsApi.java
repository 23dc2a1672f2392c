package datapunk.lake.bus.connections;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Seen;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Calls of {@code connections}. Their faults are {@code connection-unknown}, {@code connection-invalid}, {@code connection-exists}, {@code
 * too-many-connections}, and those of a sync.
 */
public final class ConnectionsApi {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Returns the connections of an account, and the presets for new ones. */
    public static final Call<ListConnections, ConnectionList> LIST = new Call<>("connections.all.list", TIMEOUT);

    /** Signs in and lists the folders. It stores nothing. */
    public static final Call<Draft, Folders> TEST = new Call<>("connections.one.test", TIMEOUT);

    /** Starts a sign-in with OAuth, or asks how far the one with a ticket is. It stores nothing. */
    public static final Call<SignInStep, SignIn> SIGN_IN = new Call<>("connections.one.authorize", TIMEOUT);

    /** Tests a new or changed connection, stores it and starts a sync. */
    public static final Call<Draft, ConnectionStatus> SAVE = new Call<>("connections.one.save", TIMEOUT);

    /** Pauses or resumes a connection. */
    public static final Call<Pause, ConnectionStatus> PAUSE = new Call<>("connections.one.pause", TIMEOUT);

    /** Starts a sync. A paused connection refuses with {@code connection-paused}. */
    public static final Call<StartSync, ConnectionStatus> SYNC = new Call<>("connections.one.sync", TIMEOUT);

    /** Deletes the secrets of a connection at once, and undoes its imports in the background unless they are kept. */
    public static final Call<Remove, Done> REMOVE = new Call<>("connections.one.remove", TIMEOUT);

    private ConnectionsApi() {}

    /** Requests the list. */
    public record ListConnections(Owner owner) implements BusMessage {}

    /** The connections, oldest first. */
    public record ConnectionList(List<ConnectionStatus> connections, List<Preset> presets) implements BusMessage {}

    /** A provider's server, and its page about app passwords or, if it needs OAuth, about registrations. A provider has one ID for all kinds. */
    public record Preset(
            String id, String name, ConnectionSettings.Kind kind, String address, String help, boolean needsOauth) {}

    /** The settings of a new connection, or those that replace the settings of an existing one. The ticket of a sign-in may be empty. */
    public record Draft(Owner owner, Optional<UUID> id, ConnectionSettings settings, String ticket, Seen seen)
            implements BusMessage {}

    /** Requests a sign-in, or continues one if the ticket is not empty. */
    public record SignInStep(Owner owner, ConnectionSettings settings, String ticket) implements BusMessage {}

    /**
     * A sign-in with the device code flow.
     *
     * @param ticket the encrypted state, for the next step or, once it is done, in place of a password
     * @param address where the user enters the code
     * @param interval the seconds to wait before the next step
     */
    public record SignIn(String ticket, boolean done, String address, String code, int interval)
            implements BusMessage {}

    /** What a server offers. */
    public record Folders(List<Folder> folders) implements BusMessage {}

    /** A mail folder, calendar or address book, and whether it is synced if the user chooses none. */
    public record Folder(String id, String name, boolean byDefault) {}

    /** Requests a pause or its end. */
    public record Pause(Owner owner, UUID id, boolean paused) implements BusMessage {}

    /** Requests a sync. A full one fetches everything again. */
    public record StartSync(Owner owner, UUID id, boolean full) implements BusMessage {}

    /** Requests a removal. */
    public record Remove(Owner owner, UUID id, boolean keepData) implements BusMessage {}
}
