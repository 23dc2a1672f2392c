package datapunk.lake.formats.fuzz;

import static datapunk.lake.testkit.outlook.TnefWriter.join;
import static datapunk.lake.testkit.outlook.TnefWriter.writeAttribute;
import static datapunk.lake.testkit.outlook.TnefWriter.writeInt;
import static datapunk.lake.testkit.outlook.TnefWriter.writeProperties;
import static datapunk.lake.testkit.outlook.TnefWriter.writeProperty;
import static datapunk.lake.testkit.outlook.TnefWriter.writeWrapper;
import static java.nio.charset.StandardCharsets.UTF_8;

import datapunk.lake.formats.SampleFiles;
import datapunk.lake.formats.TestArchives;
import datapunk.lake.testkit.hostile.HostileFiles;
import datapunk.lake.testkit.outlook.RtfCompressor;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What is fuzzed. Where a format is compressed or has checksums, the fuzzer's input is the content, which is packed. */
enum FuzzTarget {
    MARKUP("eml") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return List.of(readSeed("markup.html"), readSeed("microdata.html"));
        }

        @Override
        byte[] createFile(byte[] input, Amplifier amplifier) {
            return HostileFiles.createEmail(
                    "text/html", join("schema.org Reservation".getBytes(UTF_8), amplifier.repeat(input)));
        }
    },
    PASSES("pkpass") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return List.of(readSeed("pass.txt"), SampleFiles.of("pkpass"));
        }

        // A text is both the fields and the translations, because each parser ignores the other's syntax.
        @Override
        byte[] createFile(byte[] input, Amplifier amplifier) {
            byte[] content = amplifier.repeat(input);
            boolean isZip = input.length > 0 && input[0] == 'P';
            byte[] pass = isZip ? content : TestArchives.zip("pass.json", content, "en.lproj/pass.strings", content);
            List<Object> bundle = new ArrayList<>();
            for (int i = amplifier.chooseCopies(50); i > 0; i--) {
                bundle.addAll(List.of(i + ".pkpass", pass));
            }
            return TestArchives.zip(bundle.toArray());
        }
    },
    MIME("mbox") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return List.of(readSeed("mime.mbox"), SampleFiles.of("mbox"));
        }
    },
    TNEF("eml") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            byte[] file = join(
                    writeAttribute(2, 0x9002, new byte[14]),
                    writeAttribute(2, 0x8010, "a.txt\0".getBytes(UTF_8)),
                    writeAttribute(2, 0x800f, "text".getBytes(UTF_8)));
            return List.of(
                    join(writeAttribute(1, 0x9007, join(writeInt(1251), writeInt(0))), file),
                    writeProperties(1, writeProperty(0x10130102, readSeed("microdata.html"))),
                    writeProperties(1, writeProperty(0x10090102, RtfCompressor.compress(readSeed("body.rtf")))),
                    writeProperties(2, writeProperty(0x3701000d, join(new byte[16], writeWrapper(file)))));
        }

        @Override
        byte[] createFile(byte[] input, Amplifier amplifier) {
            return HostileFiles.createEmail("application/ms-tnef", writeWrapper(amplifier.repeat(input)));
        }
    },
    MSG("outlook-msg") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return Stream.concat(super.listSeeds().stream(), OutlookInputs.listSeeds().stream())
                    .toList();
        }

        @Override
        byte[] createFile(byte[] input, Amplifier amplifier) {
            return OutlookInputs.createMsg(input, amplifier);
        }
    },
    PST("outlook-pst") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return Stream.concat(super.listSeeds().stream(), OutlookInputs.listSeeds().stream())
                    .toList();
        }

        @Override
        byte[] createFile(byte[] input, Amplifier amplifier) throws IOException {
            return OutlookInputs.createPst(input, amplifier);
        }
    },
    ENEX("evernote"),
    APPLE_NOTES("apple-notes") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return AppleNotesInputs.listSeeds();
        }

        @Override
        byte[] createFile(byte[] input, Amplifier amplifier) throws IOException {
            return AppleNotesInputs.createDatabase(amplifier.repeat(input));
        }
    },
    STATEMENTS("camt", "ofx", "mt940", "qif", "paypal", "revolut", "bank-csv"),
    VCARD("vcf") {
        @Override
        List<byte[]> listSeeds() throws IOException {
            return Stream.concat(super.listSeeds().stream(), Stream.of(readSeed("labels.vcf")))
                    .toList();
        }
    },
    ICALENDAR("ics");

    @SuppressWarnings("ImmutableEnumChecker") // It is from List.of.
    private final List<String> formats;

    FuzzTarget(String... formats) {
        this.formats = List.of(formats);
    }

    /** The formats whose readers get its files. */
    List<String> listFormats() {
        return formats;
    }

    List<byte[]> listSeeds() throws IOException {
        return SampleFiles.all().entrySet().stream()
                .filter(sample -> formats.contains(SampleFiles.format(sample.getKey())))
                .map(sample -> sample.getValue())
                .toList();
    }

    byte[] createFile(byte[] input, Amplifier amplifier) throws IOException {
        return amplifier.repeat(input);
    }

    static byte[] readSeed(String name) throws IOException {
        try (InputStream in = FuzzTarget.class.getResourceAsStream("/fuzz/" + name)) {
            return in.readAllBytes();
        }
    }
}
