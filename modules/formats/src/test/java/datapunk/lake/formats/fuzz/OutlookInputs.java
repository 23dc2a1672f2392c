package datapunk.lake.formats.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.formats.outlook.OutlookSamples;
import datapunk.lake.testkit.outlook.MsgWriter;
import datapunk.lake.testkit.outlook.OutlookItem;
import datapunk.lake.testkit.outlook.PstWriter;
import datapunk.lake.testkit.outlook.RtfCompressor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Makes Outlook's files of the fuzzer's input. A long input is the file itself, and a short one is a value in an item. */
final class OutlookInputs {
    private static final int MIN_FILE_BYTES = 4096;

    /** The subject, the body, the shown recipients, the headers, the HTML, the sender and the ID. */
    private static final int[] TEXTS = {0x37, 0x1000, 0xe04, 0x7d, 0x1013, 0x42, 0x1035};

    private OutlookInputs() {}

    static List<byte[]> listSeeds() throws IOException {
        return List.of(
                FuzzTarget.readSeed("body.rtf"),
                FuzzTarget.readSeed("mime.mbox"),
                FuzzTarget.readSeed("microdata.html"),
                OutlookSamples.createPattern(OutlookSamples.WEEKLY, 1, 1, 0b1010));
    }

    static byte[] createMsg(byte[] input, Amplifier amplifier) {
        byte[] file = input.length >= MIN_FILE_BYTES ? input.clone() : MsgWriter.write(createItem(input, amplifier));
        if (input.length >= MIN_FILE_BYTES || amplifier.choose(2) == 0) {
            amplifier.shareReference(file);
        }
        return file;
    }

    /** A changed block would fail at its checksum, so one is changed before that is computed. */
    static byte[] createPst(byte[] input, Amplifier amplifier) throws IOException {
        if (input.length >= MIN_FILE_BYTES) {
            byte[] file = input.clone();
            amplifier.shareReference(file);
            return file;
        }
        int[] blocksToChange = {amplifier.choose(30)};
        PstWriter.BlockFilter damage = (block, _) -> {
            if (blocksToChange[0]-- == 0 && block.length > 0) {
                block[amplifier.choose(block.length)] = (byte) amplifier.choose(256);
                amplifier.shareReference(block);
            }
        };
        Path file = Files.createTempFile("fuzz", ".pst");
        try {
            try (var mailbox = new PstWriter(file, damage)) {
                mailbox.add("Inbox", createItem(input, amplifier));
            }
            return Files.readAllBytes(file);
        } finally {
            Files.delete(file);
        }
    }

    private static OutlookItem createItem(byte[] input, Amplifier amplifier) {
        byte[] value = amplifier.repeat(input);
        if (input.length > 0 && input[0] == 4) {
            return OutlookSamples.createSeries(value);
        }
        String kind = List.of("IPM.Note", "IPM.Note", "IPM.Appointment", "IPM.Contact", "IPM.StickyNote")
                .get(amplifier.choose(5));
        OutlookItem item = OutlookItem.create(kind, "Subject");
        if (input.length > 0 && input[0] == '{') {
            item.bytes(0x1009, RtfCompressor.compress(value));
        } else {
            item.text(TEXTS[amplifier.choose(TEXTS.length)], new String(value, UTF_8));
        }
        int copies = amplifier.chooseCopies(input.length > 0 && input[0] == '{' ? 8 : 2);
        if (copies == 1) {
            return item.attach("a.txt", input);
        }
        OutlookItem outer = OutlookSamples.createEmail();
        for (int i = 0; i < copies; i++) {
            outer.attachMessage(item);
        }
        return outer;
    }
}
