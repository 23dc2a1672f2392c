package datapunk.lake.ingest.transform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The quick pass over a text never hides a secret from the close look. */
class SecretHintsTest {
    private static final String[] PARTS = {
        "password",
        "Pass_word",
        "pass-wd",
        "PIN",
        "api_key",
        "clientSecret",
        "client-secret",
        "token",
        "%74oken",
        "to%6ben",
        "tok%2565n",
        "\\u0074oken",
        "psk",
        "passwörter",
        "пароль",
        "密码",
        "パスワード",
        "Wifi",
        "WIFI:T:WPA;S:home;P:",
        "cookie",
        "code",
        "código",
        "your",
        "is",
        "ist",
        "the",
        "reset",
        "invite",
        "einladung",
        "webhooks",
        "callback",
        "state",
        "https://",
        "example.org",
        "anna:hunter2@",
        "@",
        "/",
        "?",
        "&",
        "=",
        ":",
        ": ",
        " ",
        " ",
        " ",
        "\n",
        "%3D",
        "card%2Dnumber",
        "code-",
        "-----BEGIN PRIVATE KEY-----MIIE",
        "\":",
        "\\",
        "%26",
        "-",
        "_",
        ".",
        ",",
        ";",
        "\"",
        "'",
        "<",
        ">",
        "hunter2",
        "123456",
        "4111 1111 1111 1111",
        "4111111111111111",
        "NO9386011117947",
        "NL91 ABNA 0417 1643 00",
        "IBAN",
        "4111-1111-1111-1111",
        "4111\u00a01111\u00a01111\u00a01111",
        "ghp_16C7e42F292c6912E7710c838347Ae178B4a",
        "sk-abcdef0123456789abcdef",
        "SG.abcdef0123456789abcdef",
        "hf_abcdef0123456789abcdef",
        "ya29.a0AfH6SMBx1234567890",
        "AKIAIOSFODNN7EXAMPLE1",
        "-----BEGIN RSA PRIVATE KEY-----",
        "a8Kq3ZpL9xW2vB7n",
        "Hamburg",
        "2024-06-15",
        "otpauth://totp/x?secret=JBSWY3DPEHPK3PXP"
    };

    @Test
    void wordsThatOnlyResembleNamesAreExcluded() {
        assertTrue(SecretHints.excludeSecrets("A passage about keyboards, signs and the secretary", false));
        assertTrue(SecretHints.excludeSecrets("{\"isPinned\":false,\"createdUsec\":4111111111111111}", true));
    }

    @Test
    void fourteenDigitsWithoutALetterAreFoundAnywhere() {
        var plain = Pattern.compile("(?:\\d[ -]*){14}");
        var random = new Random(1);
        for (int i = 0; i < 100_000; i++) {
            var text = new StringBuilder();
            for (int left = random.nextInt(60); left > 0; left--) {
                text.append("aя -0123456789012345".charAt(random.nextInt(20)));
            }
            assertEquals(plain.matcher(text).find(), SecretHints.hasCard(text.toString(), false), text::toString);
        }
    }

    @Test
    void whatIsExcludedHoldsNothingToMask() {
        var random = new Random(1);
        List<String> words = Stream.of(SecretNames.words(), SecretAddress.words(), SecretTokens.beginnings())
                .flatMap(List::stream)
                .toList();
        int excluded = 0;
        for (int i = 0; i < 300_000; i++) {
            var text = new StringBuilder();
            for (int parts = random.nextInt(7) + 1; parts > 0; parts--) {
                text.append(
                        random.nextInt(8) == 0
                                ? words.get(random.nextInt(words.size()))
                                : PARTS[random.nextInt(PARTS.length)]);
            }
            String plain = text.toString();
            if (SecretHints.excludeSecrets(plain, false)) {
                excluded++;
                var masks = new Masks();
                SecretMask.text(plain, 0, plain.length(), masks);
                assertEquals(plain, masks.applyTo(plain));
            }
            String json = "{\"a\":\""
                    + plain.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                    + "\",\"b\":4111111111111111}";
            if (SecretHints.excludeSecrets(json, true)) {
                var masks = new Masks();
                SecretJson.mask(json, masks);
                assertEquals(json, masks.applyTo(json));
            }
        }
        assertTrue(excluded > 10_000, excluded + " were excluded");
    }
}
