package datapunk.lake.edge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EdgeConfigTest {
    @Test
    void theAddressOfTheLakeHasNoPathAndNoPassword() {
        assertEquals(
                "https://lake.example:8443",
                EdgeConfig.parseUrl("https://Lake.example:8443/").toString());
        for (String wrong :
                List.of("lake.example", "https://a.example/lake", "https://me:pw@a.example", "http://a:b")) {
            assertThrows(IllegalArgumentException.class, () -> EdgeConfig.parseUrl(wrong), wrong);
        }
    }

    @Test
    void aRateIsRequestsInATimeOrOff() {
        assertEquals(
                new EdgeConfig.Limits(
                        Optional.of(new Rate(5, Duration.ofSeconds(1))),
                        Optional.of(new Rate(600, Duration.ofMinutes(10))),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new Rate(3, Duration.ofHours(1))),
                        Optional.empty()),
                EdgeConfig.Limits.parse("5/s", "600/10m", "off").withPasswords("off", "3/h"));
        for (String wrong : List.of("", "5", "0/s", "5/0s", "5/week", "99999999999999999999/s")) {
            var refused = assertThrows(IllegalArgumentException.class, () -> Rate.parse("lake.limit.key", wrong));
            assertTrue(refused.getMessage().startsWith("Invalid lake.limit.key"), wrong);
        }
    }
}
