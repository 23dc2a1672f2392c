package datapunk.lake.acceptance.editing;

import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.Takeout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Files about Maja Vexholm and the people around her. */
final class Acquaintances {
    static final String CHAT = """
            13/03/2024, 09:59 - Messages and calls are end-to-end encrypted. No one outside of this chat can read them.
            13/03/2024, 10:00 - Maja Vexholm: The vexplan stands
            13/03/2024, 10:00 - Ada: Good, vexplan it is
            14/03/2024, 10:01 - Maja Vexholm: See you at noon
            15/03/2024, 10:02 - Ada: Thanks for lunch
            """;

    private static final String GROUP = """
            16/03/2024, 10:00 - Tom Berg: Who brings the tent?
            16/03/2024, 10:01 - Maja Vexholm: I bring the vextent
            16/03/2024, 10:02 - Ada: And I the stove
            16/03/2024, 10:03 - Tom Berg: Great
            """;

    private static final String EMAIL = """
            From %1$s Mon Mar 18 10:00:00 2024
            From: %1$s
            To: %2$s
            Message-ID: <%3$d@example.org>
            Date: %3$d Mar 2024 10:00:00 +0000
            Subject: %4$s

            %5$s

            """;

    private Acquaintances() {}

    /** Writes two chats, a contact and five emails, of which two have Maja. */
    static List<Path> write(Path folder) {
        String mailbox = EMAIL.formatted(
                        "maja@example.org", "ada@example.org", 18, "Hotel invoice", "The vexroom was fine.")
                + EMAIL.formatted(
                        "tom@example.org", "ada@example.org, maja@example.org", 19, "Camping", "The vexlake is warm.")
                + EMAIL.formatted("desk@example.org", "ada@example.org", 20, "Your hotel invoice", "Please pay.")
                + EMAIL.formatted("shop@example.org", "ada@example.org", 21, "Invoice for a stove", "Please pay.")
                + EMAIL.formatted("tom@example.org", "ada@example.org", 22, "Hotelier", "I met a hotelier.");
        return List.of(
                Takeout.file(folder.resolve("WhatsApp Chat with Maja Vexholm.txt"), CHAT),
                Takeout.file(folder.resolve("WhatsApp Chat with Campers.txt"), GROUP),
                Takeout.file(folder.resolve("mail.mbox"), mailbox),
                Takeout.file(
                        folder.resolve("people.vcf"),
                        "BEGIN:VCARD\nVERSION:3.0\nFN:Maja Vexholm\nEMAIL:maja@example.org\nEND:VCARD\n"));
    }

    /** Uploads these files in one import. */
    static void upload(LakeUnderTest lake, Path folder) throws IOException {
        new LakeHttp(lake)
                .upload(write(folder).stream().map(LakeHttp.Upload::new).toArray(LakeHttp.Upload[]::new));
        lake.settle();
    }
}
