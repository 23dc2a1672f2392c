package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Alerts about connections that do not sync. */
class ConnectionAlertsIT extends AlertTestCase {
    @Test
    void aRefusedPasswordFiresAtOnceAndOtherFailuresAfterSixHours() throws Exception {
        try (LakeProcess lake = process("a").withAlerts(inbox.webhook())) {
            execute("""
insert into account (shard_key, name, token_hash) values (1, 'owner', 'y'), (2, 'Anna', 'x');
insert into connection (shard_key, id, kind, name, address, user_name, allow_unencrypted, certificate,
                        folders, key_id, problem_code)
select shard, gen_random_uuid(), 'IMAP', name, '', '', false, '', '{}', '', code
from (values (1, 'Work', 'sign-in-refused'), (1, 'Home', 'server-unreachable'), (1, 'Fine', null),
             (2, 'Private', 'sign-in-refused'), (2, 'Secret', 'tls-failed')) v(shard, name, code)""");
            assertEquals(List.of("The connection Work is failing"), lake.titles());
            assertEquals(1, lake.titlesAfter(Duration.ofHours(5)).size());
            assertEquals(
                    List.of(
                            "A connection of Anna is failing",
                            "The connection Home is failing",
                            "The connection Work is failing"),
                    lake.titlesAfter(Duration.ofHours(2)).stream().sorted().toList());
            execute(
                    "update connection set mode = 'PAUSED' where shard_key = 2; update connection set problem_code = null where shard_key = 1");
            assertEquals(List.of(), lake.titles());
        }
    }
}
