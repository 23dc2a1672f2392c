package datapunk.lake.acceptance.support;

import datapunk.lake.testkit.OtherPrograms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/** Computes TOTP codes with oathtool, as a phone would. The secret is in Base32. */
public record AuthenticatorApp(String secret) {
    /** Returns the current code. */
    public String readCode() {
        return readCode(0);
    }

    /** Returns the code of a phone whose clock is so many steps of 30 seconds ahead. */
    public String readCode(int steps) {
        String time = "--now=@" + (Instant.now().getEpochSecond() + 30L * steps);
        try {
            return OtherPrograms.run(Path.of("."), "oathtool", "--totp", "--base32", time, secret)
                    .strip();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
