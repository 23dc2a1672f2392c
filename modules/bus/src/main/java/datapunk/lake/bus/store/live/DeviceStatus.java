package datapunk.lake.bus.store.live;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.model.Fix;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Position;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A device and the last that is known of it. Times are UTC milliseconds.
 *
 * @param key absent if it was revoked, or the device never had one
 * @param usualSilence milliseconds: the median of the longest silences of its last days, once there are three of them
 * @param position its newest one that does not lie in the future
 * @param counts the balance of all its journals
 */
public record DeviceStatus(
        Device device,
        long created,
        Optional<DeviceApi.Key> key,
        OptionalLong lastMessage,
        OptionalLong usualSilence,
        Optional<Position> position,
        Optional<Battery> battery,
        Ledger.Counts counts) {
    private static final long SHORTEST_SILENCE = 3_600_000;
    private static final long LONGEST_SILENCE = 2 * Fix.DAY;

    /**
     * Whether it has said nothing for twice as long as usual: an hour at least, two days at most. A scrobbler is never
     * silent, because it sends only while music plays.
     */
    public boolean isSilent(long now) {
        long limit = Math.clamp(2 * usualSilence.orElse(LONGEST_SILENCE), SHORTEST_SILENCE, LONGEST_SILENCE);
        return device.profile().settings().app() != App.LISTENBRAINZ
                && lastMessage.isPresent()
                && now - lastMessage.getAsLong() > limit;
    }

    /** The charge of a device. @param percent 0 to 100 */
    public record Battery(long time, double percent) {}
}
