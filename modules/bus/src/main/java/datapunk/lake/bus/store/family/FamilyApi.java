package datapunk.lake.bus.store.family;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Topic;
import datapunk.lake.model.Owner;
import datapunk.lake.model.live.Position;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The family map of {@code store}: accounts that share their current position see each other's. */
public final class FamilyApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** What an account may see now. It is never cached, so it shows at once who has opted out in any process. */
    public static final Call<ReadFamily, Family> READ = new Call<>("store.family.read", TIMEOUT);

    /** Opts in or out; faults {@code device-unknown}, {@code device-not-own}. */
    public static final Call<SetSharing, Family> SET_SHARING = new Call<>("store.family.share", TIMEOUT);

    /** An account has opted in or out through this process. */
    public static final Topic<FamilyChanged> CHANGED = new Topic<>("store.family.changed");

    private FamilyApi() {}

    /** Asks for the family of an account. */
    public record ReadFamily(Owner owner) implements BusMessage {}

    /**
     * Asks to opt in or out.
     *
     * @param device the live device whose position is shared; empty for the newest position of any own device
     */
    public record SetSharing(Owner owner, boolean sharing, Optional<String> device) implements BusMessage {}

    /**
     * What one account sees.
     *
     * @param members by name, including the account itself; empty unless it shares
     */
    public record Family(boolean sharing, Optional<String> device, List<Member> members) implements BusMessage {
        public Family {
            members = List.copyOf(members);
        }
    }

    /**
     * An account that shares its position.
     *
     * @param position only its time, coordinates and accuracy are set
     * @param battery percent, or NaN
     */
    public record Member(
            Owner account, String name, Optional<String> displayName, Optional<Position> position, double battery) {}

    /** An account has opted in or out. */
    public record FamilyChanged(Owner owner) implements BusMessage {}
}
