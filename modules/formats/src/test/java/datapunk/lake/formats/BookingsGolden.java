package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.booking.StoredFields;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Public emails, passes and order histories give the values of independent readers, and none of their secrets. */
final class BookingsGolden {
    private static final String HEADERS = """
            From: Shop <shop@example.org>
            To: ida@example.org
            Date: Tue, 14 Sep 2021 17:00:00 +0200
            Message-ID: <1@example.org>
            Content-Type: text/html; charset=utf-8

            """;

    @TestFactory
    Stream<DynamicTest> aSampleGivesWhatIsExpected() throws IOException {
        return FormatFixtures.checkThird(Set.of("amazon", "booking-mail", "pkpass"), BookingsGolden::check);
    }

    private static void check(FormatFixtures.Fixture fixture) {
        CollectingSink sink = read(fixture.file());
        Map<String, Object> expected = fixture.expected();
        List<ItemRecord> items = sink.items().stream()
                .filter(item -> item.kind() != ObservationKind.MESSAGE)
                .toList();
        assertEquals(List.of(), sink.reasons());
        assertEquals(List.of(), sink.partial);
        assertEquals(expected.get("records"), (long) items.size());
        items.forEach(item -> assertEquals(expected.get("kind"), item.kind().code()));
        for (Object one : (List<?>) expected.getOrDefault("each", List.of())) {
            assertTrue(
                    items.stream()
                            .anyMatch(item -> ((Map<?, ?>) one)
                                    .entrySet().stream()
                                            .allMatch(field -> field.getValue()
                                                    .equals(StoredFields.read(
                                                            item, field.getKey().toString())))),
                    one + " in " + items);
        }
        if (expected.get("first") instanceof String first) {
            assertEquals(
                    OptionalLong.of(Instant.parse(first).toEpochMilli()),
                    items.stream()
                            .mapToLong(item -> item.span().start().orElseThrow())
                            .min());
        }
        if (expected.containsKey("sums")) {
            Map<String, BigDecimal> sums = new HashMap<>();
            items.forEach(item -> sums.merge(
                    StoredFields.read(item, "currency"),
                    new BigDecimal(StoredFields.read(item, "amount")),
                    BigDecimal::add));
            assertEquals(String.valueOf(expected.get("sums")), sums.toString());
            assertEquals(
                    expected.get("orders"),
                    StoredFields.list(items, "reference").stream().distinct().count());
        }
        String stored = items + " " + sink.assumptions;
        assertTrue(stored.contains(String.valueOf(expected.get("text"))), stored);
        for (Object absent : (List<?>) expected.getOrDefault("absent", List.of())) {
            assertFalse(stored.contains(absent.toString()), stored);
        }
        assertFalse(stored.contains("http"), stored);
    }

    private static CollectingSink read(Path file) {
        try {
            byte[] bytes = file.toString().endsWith(".html")
                    ? (HEADERS + Files.readString(file)).getBytes(StandardCharsets.UTF_8)
                    : Files.readAllBytes(file);
            return CollectingSink.of(
                    FormatReaders.standard().find(new ContentHead(bytes)).orElseThrow(), bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
