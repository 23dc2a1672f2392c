package datapunk.lake.bus;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.JacksonCodec;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Builds a body within a reservation. Each write becomes one chunk, so the caller should buffer. */
public final class BodyWriter extends OutputStream {
    private static final JsonFactory JSON = new JsonFactory();

    private final Reservation reservation;
    private final List<byte[]> chunks = new ArrayList<>();

    /** An empty body. */
    public BodyWriter(Reservation reservation) {
        this.reservation = reservation;
    }

    /** Encodes an object without a second copy of its text. */
    public static Body encode(Reservation reservation, JsonObject json) {
        var body = new BodyWriter(reservation);
        try (JsonGenerator out = JSON.createGenerator(body)) {
            JacksonCodec.encodeJson(json, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return body.toBody();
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
