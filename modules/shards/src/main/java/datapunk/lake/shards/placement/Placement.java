package datapunk.lake.shards.placement;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.account.Home;
import java.util.Optional;
import java.util.Set;

/** A strategy that chooses the shard of a new account. Invalid rules fail with {@code strategy-invalid}. */
public sealed interface Placement permits HashPlacement, RangePlacement, RegionPlacement {
    /** The name of the account's shard; fault {@code account-unplaced}. */
    String place(int account, Optional<Home> home);

    /** The shards that the rules name. */
    Set<String> shards();

    /** The strategy after a shard has joined. Rules that an operator wrote do not change. */
    default Placement withShard(String shard) {
        return this;
    }

    /** The strategy after a shard has left; fault {@code shard-in-strategy}. */
    default Placement withoutShard(String shard) {
        if (shards().contains(shard)) {
            throw Fault.user(
                            "shard-in-strategy",
                            "The strategy still places new accounts on " + shard + ". Change the strategy first.")
                    .exception();
        }
        return this;
    }
}
