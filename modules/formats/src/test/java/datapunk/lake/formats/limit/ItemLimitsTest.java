package datapunk.lake.formats.limit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.booking.PassReader;
import datapunk.lake.formats.documents.DocumentText;
import datapunk.lake.formats.mail.MboxReader;
import datapunk.lake.formats.outlook.MsgReader;
import datapunk.lake.formats.outlook.PstReader;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.TimeLimit;
import datapunk.lake.testkit.hostile.HostileFiles;
import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An item beyond a limit costs little, the report names the limit, and the items around it are read. */
@TimeLimit(seconds = 60)
class ItemLimitsTest {
    private static final FormatReaders READERS = FormatReaders.standard();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final String BUDGET = "The limit is 64 MiB for all that one item expands to.";
    private static final String REJECTED = "Some items or attachments are too large, and were rejected. ";
    private static final String WITHOUT_BOOKINGS =
            "The email of 2024-03-11 10:00 UTC was stored without its bookings. ";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            package.eml              | 1   | without its bookings
            id-references.eml        | 1   | without its bookings
            item-references.eml      | 1   | without its bookings
            shared-text.eml          | 1   | without its bookings
            too-many-bookings.eml    | 1   | without its bookings
            large-passes.eml         | 1   | without its bookings
            open-formatting.eml      | 1   | only in its beginning
            misnested-formatting.eml | 1   | only in its beginning
            open-formatting.enex     | 1   | only their beginning
            large-passes.pkpasses    | 0   | rejected
            long-translation.pkpass  | 0   | rejected
            open-groups.msg          | 0   | rejected
            shown-recipients.msg     | 0   | rejected
            attached-emails.msg      | 0   | rejected
            shared-label.vcf         | 0   | rejected
            many-onsets.ics          | 0   | rejected
            element-names.xml        | 1   | different names
            spaces.eml               | 2   |
            open-words.eml           | 1   |
            unknown-charsets.eml     | 1   |
            header-like-lines.eml    | 1   |
            single-characters.msg    | 1   |
            broken-pair.msg          | 1   |
            binary-length.msg        | 1   |
            nested-pairs.msg         | 1   |
            repeated-parameter.vcf   | 1   |
            long-calendar-name.ics   | 958 |
            """)
    void aHostileFileCostsLittle(String name, int records, String report) {
        byte[] file = HostileFiles.list().get(name).get();
        FormatReader reader = READERS.find(
                        new ContentHead(Arrays.copyOf(file, Math.min(file.length, ContentHead.LENGTH))).named(name))
                .orElseThrow();

        long before = THREADS.getCurrentThreadAllocatedBytes();
        CollectingSink sink = CollectingSink.of(reader, file);
        long allocatedMiB = (THREADS.getCurrentThreadAllocatedBytes() - before) >> 20;

        assertTrue(allocatedMiB < 1000, () -> allocatedMiB + " MiB");
        assertEquals(records, sink.records.size());
        List<String> limits = Stream.concat(sink.assumptions.stream(), sink.partial.stream())
                .filter(note -> note.contains("64 MiB"))
                .toList();
        assertEquals(report == null ? 0 : 1, limits.size(), limits::toString);
        assertTrue(report == null || limits.getFirst().contains(report), limits::toString);
    }

    @Test
    void theEmailsAroundOneBeyondItsBudgetKeepTheirBookings() {
        String booking = new String(SampleFiles.all().get("eml.with-booking.eml"), ISO_8859_1);
        String hostile =
                new String(HostileFiles.list().get("too-many-bookings.eml").get(), ISO_8859_1);
        String mailbox = Stream.of(booking, hostile, booking.replace("stay-1", "stay-2"))
                .map(email -> "From a@example.org Mon Jun  1 09:00:00 2020\n" + email + "\n")
                .collect(Collectors.joining());

        CollectingSink sink = CollectingSink.of(new MboxReader(), mailbox.getBytes(ISO_8859_1));

        assertEquals("Hello", sink.items(ObservationKind.MESSAGE).get(1).texts().body());
        assertEquals(3, sink.items(ObservationKind.MESSAGE).size());
        assertEquals(2, sink.items(ObservationKind.BOOKING).size());
        assertTrue(sink.assumptions.contains(WITHOUT_BOOKINGS + BUDGET), sink.assumptions::toString);
    }

    @Test
    void theLimitsOfPassesAreNamedAlsoInAnEmail() {
        byte[] small = HostileFiles.createPass("", "");
        assertEquals(
                50,
                CollectingSink.of(new PassReader(), HostileFiles.createBundle(50, small))
                        .records
                        .size());

        assertPassExceeds("50 passes in a bundle", HostileFiles.createBundle(51, small));
        assertPassExceeds(
                "1 MiB for the fields or the translations of a pass", HostileFiles.createPass(" ".repeat(1 << 20), ""));
        assertPassExceeds(PassReader.LIMIT, Arrays.copyOf(small, PassReader.MAX_BYTES + 1));
    }

    private static void assertPassExceeds(String limit, byte[] pass) {
        assertRejected(limit, CollectingSink.of(new PassReader(), pass));
        CollectingSink email = CollectingSink.of(
                READERS.named("eml").orElseThrow(), HostileFiles.createEmail("application/vnd.apple.pkpass", pass));
        assertEquals(1, email.records.size());
        assertEquals(List.of(WITHOUT_BOOKINGS + "The limit is " + limit + "."), email.assumptions);
    }

    @Test
    void anOutlookItemWithTooMuchTextIsNotCalledDamaged(@TempDir Path folder) throws IOException {
        OutlookItem large =
                OutlookItem.createEmail("large", "2019-05-01T08:00:00Z", "Large", "a".repeat((8 << 20) + 1));
        String limit = "16 MiB for a text in Outlook";
        assertRejected(limit, CollectingSink.of(new MsgReader(), MsgWriter.write(large)));

        Path file = folder.resolve("mailbox.pst");
        try (var mailbox = new PstWriter(file)) {
            OutlookItem deep = OutlookItem.create("IPM.Note", "Deep");
            for (int level = 0; level < 11; level++) {
                deep = OutlookItem.create("IPM.Note", "Deep").attachMessage(deep);
            }
            mailbox.add("Inbox", deep);
        }
        CollectingSink sink = CollectingSink.of(new PstReader(), Files.readAllBytes(file));
        assertRejected("10 emails within each other", sink);
        assertEquals("Deep", sink.only(ObservationKind.MESSAGE).texts().title());
    }

    private static void assertRejected(String limit, CollectingSink sink) {
        assertEquals(List.of("item-too-large "), sink.reasons());
        assertEquals(List.of(REJECTED + "The limit is " + limit + "."), sink.assumptions);
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void anAttachedWebPageHasABudgetToo() throws IOException {
        byte[] page = ("<html>" + HostileFiles.createOpenFormatting()).getBytes(ISO_8859_1);

        String text = DocumentText.read(new ContentHead(Arrays.copyOf(page, 1000)), new ByteArrayInputStream(page))
                .text();

        assertTrue(
                text.startsWith("Hello x x") && text.length() < DocumentText.LONGEST / 2,
                () -> text.length() + " characters");
    }
}
