package datapunk.lake.store.query.scan;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.kind.Medium;
import io.vertx.sqlclient.Row;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/** Reads the plays of audio without the texts and attributes that counting them does not need. */
public final class AudioScan {
    private static final int PAGE = 5_000;
    private static final UUID FIRST_ID = new UUID(0, 0);

    private AudioScan() {}

    /** Passes on the rows of those that start in a period, with the columns of {@link ItemScan}. */
    public static void read(LakeSnapshot snapshot, Period period, Consumer<Row> consumer) {
        String[] media = Medium.audioAttributes().toArray(String[]::new);
        for (Row stream : snapshot.rows("play_streams")) {
            ItemScan.Cursor after = ItemScan.Cursor.of(period.from(), FIRST_ID);
            List<Row> page;
            do {
                page = snapshot.rows(
                        "plays",
                        stream.getInteger(0),
                        after.start(),
                        after.id(),
                        ItemScan.time(period.to()),
                        PAGE,
                        media);
                for (Row row : page) {
                    after = ItemScan.Cursor.of(row);
                    consumer.accept(row);
                }
            } while (page.size() == PAGE);
        }
    }
}
