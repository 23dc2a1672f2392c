package datapunk.lake.formats.bank;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.StatementPayment;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What the reader that recognises a text has made of it. */
record ReadStatement(String format, CollectingSink sink, List<StatementPayment> payments) {
    private static final FormatReaders READERS = FormatReaders.standard();

    /** @param options read options, each as its name and its value */
    static ReadStatement of(String text, String... options) {
        return of(text.getBytes(StandardCharsets.UTF_8), options);
    }

    static ReadStatement of(byte[] bytes, String... options) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < options.length; i += 2) {
            values.put(options[i], options[i + 1]);
        }
        FormatReader reader = values.containsKey("columns")
                ? new BankTableReader()
                : READERS.find(new ContentHead(bytes)).orElseThrow();
        CollectingSink sink = CollectingSink.of(reader, bytes, ReadOptions.parse(values));
        return new ReadStatement(reader.format(), sink, StatementPayment.listAll(sink));
    }

    static boolean isStatement(String text) {
        return READERS.find(new ContentHead(text.getBytes(StandardCharsets.UTF_8)))
                .filter(StatementReader.class::isInstance)
                .isPresent();
    }

    /** Asserts the payments, each as its day, amount, currency, title and text. */
    void assertPayments(String expected) {
        List<String> lines = payments.stream()
                .map(payment -> String.join(
                                " ",
                                payment.get("bookedOn"),
                                payment.get("amount"),
                                payment.get("currency"),
                                payment.item().texts().title(),
                                "|",
                                payment.item().texts().body())
                        .strip())
                .toList();
        assertEquals(expected.lines().toList(), lines, sink.rejects::toString);
    }

    /** Returns an attribute of all payments, with commas between them. */
    String list(String attribute) {
        return payments.stream().map(payment -> payment.get(attribute)).collect(Collectors.joining(", "));
    }

    List<String> listKeys() {
        return payments.stream().map(payment -> payment.item().key()).toList();
    }

    boolean assumes(String words) {
        return sink.assumptions.stream().anyMatch(sentence -> sentence.contains(words));
    }

    void assertAssumes(String words) {
        assertTrue(assumes(words), sink.assumptions::toString);
    }

    /** Asserts that nothing that is stored or reported has one of these numbers. Of keys, only hashes are stored. */
    void assertAbsent(String... numbers) {
        String stored = payments.stream()
                        .map(payment -> payment.item().texts() + payment.item().attributes())
                        .toList()
                + " " + sink.rejects + sink.assumptions + sink.partial + sink.elements;
        for (String number : numbers) {
            assertFalse(stored.contains(number), () -> number + " in " + stored);
        }
    }
}
