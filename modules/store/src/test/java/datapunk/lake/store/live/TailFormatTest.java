package datapunk.lake.store.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.model.Span;
import java.util.Base64;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The bytes were written by version 1 of the form. */
class TailFormatTest {
    private static final String MESSAGE =
            "AQAAAAE/AAAAAAAAAAAAAAAAAAAABW90aGVyAAAAAAAAAAUAAAABAAAAAAEAAAAAAAAAAQEAAAAAAAAAAg==";
    private static final String ROW = "AQAAAAEAAAABYQAAAAAAAAAAAAAAAAAAAAUAAABbAQAAAAAAAAAAAAAAAAAAAAAAAAAAAQAAAAE/AAAA"
            + "AAAAAAAAAAAAAAAABW90aGVyAAAAAAAAAAUAAAABAAAAAAEAAAAAAAAAAQEAAAAAAAAAAgEAAAAAAAAABw==";

    @Test
    void aMessageInQuarantineOutlivesAnUpdate() {
        assertEquals(
                Span.between(1, 2),
                TailFormat.message(Base64.getDecoder().decode(MESSAGE)).tells());
    }

    @Test
    void aRowOfTheTailOutlivesAnUpdate() {
        Delivery read = TailFormat.deliveries(Base64.getDecoder().decode(ROW))
                .getFirst()
                .unpack();
        assertEquals(Span.between(1, 2), read.rejected().orElseThrow().tells());
        assertEquals(OptionalLong.of(7), read.replaces());
    }
}
