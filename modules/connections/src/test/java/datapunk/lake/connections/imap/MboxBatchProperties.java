package datapunk.lake.connections.imap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.connections.source.MemoryTarget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The mailbox does not depend on where the server divides an email. */
class MboxBatchProperties {
    private static final List<String> PARTS = List.of("From ", "From", "F", ">", "\n", "\r\n", " ", "x");

    @Test
    void quotesAsMboxrdDoesAndDropsUnfinishedEmails(@TempDir Path folder) throws IOException {
        for (int seed = 0; seed < 500; seed++) {
            var random = new Random(seed);
            String email = random.ints(1 + random.nextInt(40), 0, PARTS.size())
                    .mapToObj(PARTS::get)
                    .collect(Collectors.joining());
            byte[] bytes = email.getBytes(StandardCharsets.US_ASCII);
            var target = new MemoryTarget(folder);
            try (var batch =
                    new MboxBatch(target, new DailyBudget(target, DailyBudget.UNLIMITED, InstantSource.system()))) {
                for (int copy = 0; copy < 4; copy++) {
                    batch.beginEmail(Instant.EPOCH, List.of("Inbox"));
                    int at = 0;
                    while (at < bytes.length) {
                        int length = 1 + random.nextInt(bytes.length - at);
                        batch.append(bytes, at, length);
                        at += length;
                    }
                    if (copy == 1 || copy == 2) {
                        batch.endEmail();
                    }
                }
            }
            assertEquals(
                    List.of("From imap Thu Jan 01 00:00:00 +0000 1970\r\nX-Gmail-Labels: Inbox\r\n"
                            + email.replaceAll("(?md)^(>*From )", ">$1")
                            + (email.endsWith("\n") ? "\r\n" : "\r\n\r\n")),
                    target.imported,
                    "seed " + seed);
        }
    }
}
