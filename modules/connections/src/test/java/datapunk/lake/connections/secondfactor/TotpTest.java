package datapunk.lake.connections.secondfactor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.testkit.OtherPrograms;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Codes agree with RFC 6238 and with oathtool. */
class TotpTest {
    private static final byte[] SECRET = "12345678901234567890".getBytes(StandardCharsets.US_ASCII);

    /** The SHA-1 rows of appendix B. They have eight digits, and a code of six is their end. */
    @ParameterizedTest
    @CsvSource({
        "59, 1, 94287082",
        "1111111109, 23523EC, 07081804",
        "1111111111, 23523ED, 14050471",
        "1234567890, 273EF07, 89005924",
        "2000000000, 3F940AA, 69279037",
        "20000000000, 27BC86AA, 65353130"
    })
    void aCodeOfTheRfcIsAcceptedOneStepEarlyOrLateButNotTwo(long second, String step, String code) {
        for (int drift = -2; drift <= 2; drift++) {
            if (second + 30L * drift >= 0) {
                assertEquals(
                        Math.abs(drift) <= 1 ? OptionalLong.of(Long.parseLong(step, 16)) : OptionalLong.empty(),
                        Totp.findStep(SECRET, code.substring(2), Instant.ofEpochSecond(second + 30L * drift)));
            }
        }
    }

    @Test
    void theCodesOfOathtoolAreAcceptedForRandomSecrets(@TempDir Path folder) throws Exception {
        var random = new Random(6238);
        for (int round = 0; round < 50; round++) {
            byte[] secret = new byte[Totp.SECRET_BYTES];
            random.nextBytes(secret);
            secret[0] = round == 0 ? 0 : secret[0];
            long second = random.nextLong(30, 4_000_000_000L);
            String code = OtherPrograms.run(
                    folder, "oathtool", "--totp", "--base32", "--now=@" + second, Base32.encode(secret));
            assertEquals(
                    OptionalLong.of(second / 30), Totp.findStep(secret, code.strip(), Instant.ofEpochSecond(second)));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "4, 0", "5, 1", "6, 2", "15, 1024", "16, 1440", "2147483647, 1440"})
    void thePauseAfterWrongCodesDoublesUpToADay(int failures, long minutes) {
        assertEquals(Duration.ofMinutes(minutes), StoredFactor.computePause(failures));
    }
}
