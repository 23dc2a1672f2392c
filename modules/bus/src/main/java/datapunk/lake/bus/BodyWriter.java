package datapunk.lake.bus;

import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Builds a body within a reservation. Each write becomes one chunk, so the caller should buffer. */
public final class BodyWriter extends OutputStream {
    private final Reservation reservation;
    private final List<byte[]> chunks = new ArrayList<>();

    /** An empty body. */
    public BodyWriter(Reservation reservation) {
        this.reservation = reservation;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        reservation.addWritten(length);
        chunks.add(Arrays.copyOfRange(bytes, offset, offset + length));
    }

    /** What has been written, without a copy. */
    public Body toBody() {
        return new Body(chunks);
    }
}
