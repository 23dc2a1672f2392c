package datapunk.lake.acceptance.connections;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.acceptance.support.LakeProgram;
import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.Dovecot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands {@code connections} and {@code imports} with a real mail server. */
class ConnectionsCommandIT {
    @Test
    void aMailboxIsAddedSyncedListedAndRemoved(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        try (var server = new Dovecot();
                var lake = LakeUnderTest.fresh(data);
                var program = new LakeProgram(data, lake.database().url())) {
            deliver(server, "INBOX", "Honey");
            deliver(server, "Other", "Wax");
            try (var process = new LakeProgram(data, lake.database().url()).withVariable("LC_ALL", "C.UTF-8")) {
                add(process, server, folder.resolve("output"));
            }
            assertSays(program, 0, "connections test work", "  Other");
            assertSays(program, 0, "connections pause work", "paused");
            assertSays(program, 1, "connections sync work", "Resume it");
            assertSays(
                    program,
                    0,
                    "connections --json change work --name Job",
                    "\"folders\":[\"INBOX\"],\"since\":\"2019-01-01\"");
            assertSays(program, 0, "connections resume job", "Job");
            assertSays(program, 0, "connections change job --folder= --json", "\"folders\":[]");
            assertSays(program, 0, "connections sync job", "2 imports, last synced");
            assertSays(program, 0, "connections list --folders", "    Other: 1 of 1 fetched");
            assertSays(program, 2, "connections add ics --address " + lake.url(), "is a secret");
            assertSays(program, 2, "connections add ics " + lake.url(), "secrets at the prompt");
            assertSays(program, 2, "connections add imap --preset unknown", "gmail");

            String oldest =
                    lake.client.imports().getJsonObject(1).getString("id").substring(0, 8);
            lake.load(Files.writeString(folder.resolve("own.vcf"), "BEGIN:VCARD\nVERSION:3.0\nFN:Maren\nEND:VCARD\n"));
            lake.database().execute("""
                    insert into import (shard_key, id, sample, status, given, keep, place, connection, finished)
                    select shard_key, gen_random_uuid(), sample, status, '[]', keep, place, connection, now()
                    from import, generate_series(1, 100) where connection is not null
                    """);
            assertEquals(101, lake.client.imports().size());
            assertSays(program, 0, "imports", "own.vcf");
            assertSays(program, 0, "imports", "Connection Job, 202 imports");
            assertSays(program, 0, "imports --connection job --offset 201", oldest);
            assertSays(program, 0, "undo --yes " + oldest, "1 record removed");

            assertSays(program, 2, "connections remove job", "--keep-data or --remove-data");
            assertSays(program, 1, "connections remove job --remove-data --json", "Job with its 201 imports");
            assertSays(program, 0, "connections remove job --keep-data", "Its data is kept.");
            assertSays(program, 0, "connections", "removed");
        }
    }

    private static void add(LakeProgram program, Dovecot server, Path output) throws IOException {
        String words = "connections add imap --name Work --user nora --folder INBOX --since 2019-01-01 --address "
                + server.url() + " --certificate " + server.keys().certificate();
        Process add = program.begin(output, words.split(" "));
        try (var in = add.outputWriter(UTF_8)) {
            in.write(Dovecot.PASSWORD + "\n");
        }
        Await.until("the command has ended", () -> !add.isAlive());
        String said = Files.readString(output);
        assertEquals(0, add.exitValue(), said);
        assertTrue(said.contains("1 import, last synced"), said);
        assertTrue(said.contains("1 of 1 fetched"), said);
        assertFalse(said.contains(Dovecot.PASSWORD));
    }

    private static void assertSays(LakeProgram program, int code, String words, String expected) {
        CommandResult result = program.run(words.split(" "));
        assertEquals(code, result.code(), result::toString);
        assertTrue((code == 0 ? result.out() : result.err()).contains(expected), result::toString);
    }

    private static void deliver(Dovecot server, String mailbox, String subject) throws IOException {
        String email =
                "From: a@example.org\nMessage-ID: <%s@example.org>\nDate: 1 May 2019 12:00:00 +0000\nSubject: %<s\n\nJars\n"
                        .formatted(subject);
        server.deliver("nora", mailbox, email.getBytes(UTF_8), Instant.parse("2019-05-01T12:00:00Z"));
    }
}
