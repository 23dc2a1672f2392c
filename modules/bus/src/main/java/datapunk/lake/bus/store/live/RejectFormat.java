package datapunk.lake.bus.store.live;

import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.model.binary.Binary;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/** Rejected records as bytes. Messages in quarantine hold them, so the form never changes. */
public final class RejectFormat {
    private RejectFormat() {}

    /** Writes one. */
    public static void write(DataOutputStream out, RejectedRecord reject) throws IOException {
        out.writeLong(reject.ordinal());
        Binary.text(out, reject.reason());
        Binary.text(out, reject.field());
        out.writeLong(reject.position());
        Binary.text(out, reject.fragment());
    }

    /** Reads one. */
    public static RejectedRecord read(DataInputStream in) throws IOException {
        return new RejectedRecord(in.readLong(), Binary.text(in), Binary.text(in), in.readLong(), Binary.text(in));
    }
}
