package datapunk.lake.store.query.entry;

import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.util.List;

/** Runs the statements of {@link LakeSnapshot} for one account: in a snapshot, or in the transaction of a consumer. */
public interface RowSource {
    /** The rows of the statement with this name, whose first parameter is the shard. */
    List<Row> rows(String name, Object... more);

    /** The rows of a snapshot. */
    static RowSource of(LakeSnapshot snapshot) {
        return (name, more) -> snapshot.rows(name, more).stream().toList();
    }
}
