package datapunk.lake.shards.residence;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.bus.store.shard.ResidenceApi.Selection;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;

/** The residences in this lake's database. All methods block. */
public record Residences(Bus bus) {
    private static final Logger LOG = Logger.getLogger(Residences.class.getName());

    /** Reads some residences. */
    public List<Residence> read(Selection selection, List<Integer> accounts) {
        return bus.ask(ResidenceApi.READ, new ResidenceApi.ReadResidences(selection, accounts))
                .await()
                .residences();
    }

    /** The residence of a member, if this lake has or had one with this number. */
    public Optional<Residence> find(int account) {
        return read(Selection.LISTED, List.of(account)).stream().findFirst();
    }

    /** Replaces a residence unless it has changed; fault {@link ResidenceApi#CHANGED}. */
    public void change(Residence from, Residence to) {
        if (!from.equals(to)) {
            bus.ask(ResidenceApi.CHANGE, new ResidenceApi.ChangeResidence(from, to))
                    .await();
            LOG.info(() -> "event=account-fence account=" + to.account() + " fence="
                    + to.fence().code() + " epoch=" + to.epoch() + " move_epoch=" + to.moveEpoch());
        }
    }
}
