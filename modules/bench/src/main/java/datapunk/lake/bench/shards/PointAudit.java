package datapunk.lake.bench.shards;

import java.io.IOException;
import java.sql.SQLException;
import java.util.BitSet;
import java.util.List;

/**
 * What the databases of all shards hold of the acknowledged points.
 *
 * @param refused responses with status 503
 * @param lost points that the account's present shard lacks
 * @param duplicated further copies on any shard, and points that a shard has received twice, which its storage would hide
 */
public record PointAudit(long acknowledged, long refused, long lost, long duplicated) {
    private static final int POLL_MILLIS = 200;
    private static final int MAX_POLLS = 300;
    private static final String UNFOLDED =
            "select count(*) from tail join account using (shard_key) where fence is null";

    /** Compares what senders have sent with what is stored, once the shards have compacted it. */
    static PointAudit of(ShardSet shards, List<PointSender> senders)
            throws IOException, InterruptedException, SQLException {
        awaitCompaction(shards);
        long lost = 0;
        long duplicated = 0;
        for (PointSender sender : senders) {
            String home = shards.findHome(sender.account());
            var anywhere = new BitSet();
            var atHome = new BitSet();
            for (String shard : shards.names()) {
                for (long number : shards.query(shard, """
            select extract(epoch from time)::bigint - %2$d from fix
            where shard_key = %1$d and day >= %2$d / 86400 and time >= to_timestamp(%2$d)
            """.formatted(sender.account(), PointSender.FIRST_SECOND))) {
                    duplicated += anywhere.get((int) number) ? 1 : 0;
                    anywhere.set((int) number);
                    if (shard.equals(home)) {
                        atHome.set((int) number);
                    }
                }
            }
            lost += sender.acknowledged() - atHome.get(0, sender.acknowledged()).cardinality();
            duplicated += shards.query(
                            home,
                            "select coalesce(sum(duplicate + superseded), 0) from journal where shard_key = %d"
                                    .formatted(sender.account()))
                    .getFirst();
        }
        return new PointAudit(
                senders.stream().mapToLong(PointSender::acknowledged).sum(),
                senders.stream().mapToLong(PointSender::refused).sum(),
                lost,
                duplicated);
    }

    private static void awaitCompaction(ShardSet shards) throws IOException, InterruptedException, SQLException {
        for (String shard : shards.names()) {
            for (int polls = 0; shards.query(shard, UNFOLDED).getFirst() > 0; polls++) {
                if (polls == MAX_POLLS) {
                    throw new IOException("Shard " + shard + " does not compact its live data.");
                }
                shards.lake(shard).pause(POLL_MILLIS);
            }
        }
    }
}
