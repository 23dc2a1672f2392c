package datapunk.lake.ingest.sort;

import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.live.RejectFormat;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.binary.Binary;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes items into temporary files and reads them back. Only the process that wrote them can read them. */
final class ItemFormat {
    private final List<Feed> feeds = new ArrayList<>();
    private final Map<Feed, Integer> numbers = new HashMap<>();

    void write(Item item, DataOutputStream out) throws IOException {
        out.writeInt(numbers.computeIfAbsent(item.feed(), feed -> {
            feeds.add(feed);
            return feeds.size() - 1;
        }));
        out.writeByte(item.kind().ordinal());
        Binary.item(out, item);
    }

    Item read(DataInputStream in) throws IOException {
        Feed feed = feeds.get(in.readInt());
        ObservationKind kind = ObservationKind.values()[in.readUnsignedByte()];
        return Binary.item(in, feed, kind);
    }

    /** The next rejected record, or empty at the end of the file. */
    static Optional<RejectedRecord> readReject(DataInputStream in) throws IOException {
        try {
            return Optional.of(RejectFormat.read(in));
        } catch (EOFException e) {
            return Optional.empty();
        }
    }
}
