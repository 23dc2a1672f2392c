package datapunk.lake.formats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.bank.StatementReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Public statements give the counts and sums of independent readers, and none of their account numbers. */
final class StatementsGolden {
    private static final FormatReaders READERS = FormatReaders.standard();

    @TestFactory
    Stream<DynamicTest> aSampleGivesWhatIsExpected() throws IOException {
        Set<String> formats = READERS.all().stream()
                .filter(StatementReader.class::isInstance)
                .map(FormatReader::format)
                .collect(Collectors.toSet());
        return FormatFixtures.checkThird(formats, StatementsGolden::check);
    }

    private static void check(FormatFixtures.Fixture fixture) {
        CollectingSink sink = read(fixture);
        Map<String, Object> expected = fixture.expected();
        List<StatementPayment> all = StatementPayment.listAll(sink);
        List<StatementPayment> booked = all.stream()
                .filter(payment -> payment.get("status").equals("booked"))
                .toList();

        assertEquals(List.of(), sink.rejects);
        assertEquals(List.of(), sink.partial);
        assertEquals(expected.get("records"), (long) all.size());
        assertEquals(expected.get("pending"), (long) all.size() - booked.size());
        assertEquals(expected.get("sums"), sum(booked, amount -> amount));
        assertEquals(expected.get("outgoing"), sum(booked, amount -> amount.min(BigDecimal.ZERO.setScale(2))));
        List<String> days =
                booked.stream().map(payment -> payment.get("bookedOn")).sorted().toList();
        assertEquals(expected.get("first_day"), days.getFirst());
        assertEquals(expected.get("last_day"), days.getLast());
        String stored = sink.records + " " + sink.assumptions + sink.elements;
        assertTrue(stored.contains(String.valueOf(expected.getOrDefault("text", ""))), stored);
        for (Object absent : (List<?>) expected.getOrDefault("absent", List.of())) {
            assertFalse(stored.contains(absent.toString()), stored);
        }
    }

    private static CollectingSink read(FormatFixtures.Fixture fixture) {
        Map<String, String> options = new HashMap<>();
        fixture.options().forEach((name, value) -> options.put(name, value.toString()));
        try {
            byte[] bytes = Files.readAllBytes(fixture.file());
            FormatReader reader = options.containsKey("columns")
                    ? READERS.all().stream()
                            .filter(one -> one.format().equals(fixture.format()))
                            .findAny()
                            .orElseThrow()
                    : READERS.find(new ContentHead(bytes)).orElseThrow();
            assertEquals(fixture.format(), reader.format());
            return CollectingSink.of(reader, bytes, ReadOptions.parse(options));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> sum(List<StatementPayment> payments, UnaryOperator<BigDecimal> part) {
        Map<String, BigDecimal> sums = new HashMap<>();
        payments.forEach(payment -> sums.merge(payment.get("currency"), part.apply(payment.amount()), BigDecimal::add));
        return sums.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, sum -> sum.getValue().toPlainString()));
    }
}
