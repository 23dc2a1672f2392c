package datapunk.lake.formats.outlook;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.formats.CollectingSink;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.RecordingVisitor;
import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.commons.io.function.IOConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The structure of a mailbox: folders, counts, large values and damage. */
final class PstReaderTest {
    @TempDir
    private Path folder;

    private byte[] write(IOConsumer<PstWriter> items) throws IOException {
        return write((_, _) -> {}, items);
    }

    private byte[] write(PstWriter.BlockFilter filter, IOConsumer<PstWriter> items) throws IOException {
        try (var mailbox = new PstWriter(folder.resolve("a.pst"), filter)) {
            items.accept(mailbox);
        }
        return Files.readAllBytes(folder.resolve("a.pst"));
    }

    private static CollectingSink read(byte[] mailbox) {
        return CollectingSink.of(new PstReader(), mailbox);
    }

    private static OutlookItem createEmail(String name) {
        return OutlookItem.createEmail(name, "2020-01-01T00:00:00Z", name, "Text of " + name);
    }

    private static byte[] damage(byte[] mailbox, String text) {
        byte[] damaged = mailbox.clone();
        String wanted = new String(text.getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1);
        damaged[new String(mailbox, StandardCharsets.ISO_8859_1).indexOf(wanted)]++;
        return damaged;
    }

    private static List<String> listTitles(CollectingSink sink) {
        return sink.items().stream().map(item -> item.texts().title()).toList();
    }

    @Test
    void everyItemIsCountedOnce() throws IOException {
        CollectingSink sink = read(write(mailbox -> {
            OutlookSamples.addAll(mailbox);
            mailbox.add("Contacts", OutlookItem.create("IPM.DistList", "Crew"))
                    .add("Deleted Items", OutlookSamples.createTask())
                    .addOutside(createEmail("LocalFreebusy"));
        }));

        assertEquals(
                List.of("Offer für Zoë", "Swimming", "水泳", "Zoë Holm", "Pay the roofer", "Wi-Fi"), listTitles(sink));
        assertEquals(
                "{appointments=1, contacts=1, deleted_items=1, emails=1, folders=8, items=8, items_outside_mailbox=1, notes=1, other_items=1, tasks=1}",
                sink.elements.toString());
        assertTrue(sink.assumptions.contains("Items of these classes were left out: IPM.DistList."));
        assertEquals(List.of(), sink.partial);
    }

    @Test
    void anItemIsTheSameRecordInAMailboxAndInAFileOfItsOwn() throws IOException {
        List<ItemRecord> alone = Stream.of(
                        OutlookSamples.createEmail(),
                        OutlookSamples.createSeries(),
                        OutlookSamples.createContact(),
                        OutlookSamples.createTask(),
                        OutlookSamples.createNote())
                .flatMap(item -> OutlookSamples.read(item).items().stream())
                .toList();

        List<ItemRecord> together = read(write(OutlookSamples::addAll)).items();

        assertEquals(
                alone.stream().map(item -> List.of(item.id(), item.texts())).toList(),
                together.stream().map(item -> List.of(item.id(), item.texts())).toList());
    }

    @Test
    void foldersAndCategoriesBecomeLabels() throws IOException {
        List<ItemRecord> emails = read(write(mailbox -> mailbox.add(
                                "Inbox/Häuser",
                                createEmail("a").categories("Red", "Tax").number(0x1090, 2))
                        .add("Junk Email", createEmail("b"))
                        .add("Gelöschte Elemente/Old", createEmail("c"))
                        .add("Sent Items", createEmail("d"))))
                .items();

        assertEquals(
                List.of(
                        "Inbox/Häuser,Starred,Red,Tax",
                        "Junk Email,Spam",
                        "Gelöschte Elemente/Old,Trash",
                        "Sent Items,Sent"),
                emails.stream()
                        .map(email -> email.attributes()
                                .replaceAll(".*Labels\":\\[(.*?)].*", "$1")
                                .replace("\"", ""))
                        .toList());
    }

    @Test
    void aLargeMailboxIsReadInPlaceWithProgress() throws IOException {
        byte[] film = new byte[9_000_000];
        new Random(1).nextBytes(film);
        write(mailbox -> {
            for (int i = 0; i < 400; i++) {
                mailbox.add("Inbox", createEmail("n" + i));
            }
            mailbox.add("Inbox", createEmail("film").attach("film.bin", film));
        });
        var walker = new FileWalker(FormatReaders.standard(), ArchiveLimits.DEFAULT, () -> {
            throw new IOException("no temporary folder");
        });

        RecordingVisitor visitor = new RecordingVisitor().walk(walker, folder.resolve("a.pst"));

        assertInstanceOf(Outcome.Complete.class, visitor.outcome("in.bin"));
        assertEquals(401, visitor.all().items().size());
        assertTrue(visitor.all().items().getLast().attributes().contains("\"size\":9000000"));
        assertTrue(visitor.progress.stream().distinct().count() > 5, visitor.progress::toString);
    }

    @Test
    void anEmailOpensByItsNameWithTheBytesThatWereExtracted() throws IOException {
        Map<String, byte[]> emails = OutlookSamples.extract(new PstReader(), write(mailbox -> {
            OutlookSamples.addAll(mailbox);
            mailbox.add("Inbox", createEmail("last"));
        }));

        assertEquals(2, emails.size());
        try (var file = SteadyFile.open(folder.resolve("a.pst"))) {
            for (Map.Entry<String, byte[]> email : emails.entrySet()) {
                assertArrayEquals(
                        email.getValue(),
                        new PstReader().open(file, email.getKey()).readAllBytes());
            }
            assertThrows(EOFException.class, () -> new PstReader().open(file, "4.eml"));
        }
    }

    @Test
    void aDamagedMessageLosesNoOther() throws IOException {
        byte[] intact = write(mailbox -> mailbox.add("Inbox", createEmail("a"))
                .add("Inbox", createEmail("b"))
                .add("Inbox", createEmail("c")));

        CollectingSink sink = read(damage(intact, "Text of b"));

        assertEquals(List.of("a", "c"), listTitles(sink));
        assertEquals(List.of("a block has a wrong checksum (Inbox)"), sink.fragments());
        assertTrue(sink.partial
                .getFirst()
                .startsWith("This Outlook mailbox is damaged. Items that could not be read: 1."));
    }

    @Test
    void aDamagedAttachmentOrFolderKeepsItsEmail() throws IOException {
        byte[] content = "secret plan".repeat(100).getBytes(StandardCharsets.UTF_16LE);
        byte[] intact = write(mailbox -> mailbox.add(
                "Projects", createEmail("a").attach("plan.doc", content).attach("b.doc", new byte[3])));

        CollectingSink withoutFile = read(damage(intact, "secret plan"));
        CollectingSink withoutFolder = read(damage(intact, "Projects"));

        assertEquals(List.of("plan.doc: a block has a wrong checksum (a)"), withoutFile.fragments());
        assertTrue(withoutFile
                .only(ObservationKind.MESSAGE)
                .attributes()
                .contains("\"attachments\":[{\"name\":\"b.doc\""));
        assertEquals(List.of("a"), listTitles(withoutFolder));
        assertTrue(withoutFolder.partial.getFirst().contains("Folders whose name and count could not be read: 1."));
    }

    @Test
    void aFolderThatLacksItemsIsNamed() throws IOException {
        CollectingSink sink = read(
                write(mailbox -> mailbox.add("Inbox/Trips", createEmail("a")).claimItem("Inbox/Trips")));

        assertEquals(1, sink.counted("missing_items"));
        assertTrue(sink.partial.getFirst().contains("“Inbox/Trips” has 1 of 2"), sink.partial::toString);
    }

    @Test
    void aFileThatCannotBeReadNamesTheCause() throws IOException {
        byte[] intact = write(OutlookSamples::addAll);
        byte[] encrypted = intact.clone();
        encrypted[513] = 0x10;
        byte[] offline = intact.clone();
        offline[9] = 'O';

        for (int length : new int[] {20, 600, intact.length / 2, intact.length - 1}) {
            assertTrue(describe(Arrays.copyOf(intact, length)).contains("is truncated"));
        }
        assertTrue(describe("<emails><email><OPFMessageCopySubject>".getBytes(StandardCharsets.UTF_8))
                .contains("(OLM)"));
        assertTrue(describe(encrypted).contains("encrypted with Windows Information Protection"));
        assertTrue(describe(offline).contains("(OST)") && describe(offline).contains("Export a PST"));
    }

    private static String describe(byte[] file) {
        return RecordingVisitor.of(file).outcomes.values().toString();
    }

    /** Damage that the checksums do not show reaches every structure behind them. */
    @Test
    void wrongBytesWithRightChecksumsLoseNothingUnreported() throws IOException {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            byte[] mailbox = write(
                    (block, _) -> {
                        if (random.nextInt(6) == 0) {
                            block[random.nextInt(block.length)] = (byte) random.nextInt(256);
                        }
                    },
                    OutlookSamples::addAll);

            CollectingSink sink = read(mailbox);

            long explained = Stream.of(
                            "emails",
                            "appointments",
                            "contacts",
                            "tasks",
                            "notes",
                            "other_items",
                            "damaged_items",
                            "items_outside_mailbox")
                    .mapToLong(sink::counted)
                    .sum();
            assertEquals(5, explained, "seed " + seed);
            assertEquals(
                    sink.counted("emails"),
                    OutlookSamples.extract(new PstReader(), mailbox).size(),
                    "seed " + seed);
        }
    }
}
