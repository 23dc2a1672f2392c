package datapunk.lake.ingest.transform;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** In each line, what stands between ‹ and › is secret, and nothing else. */
class SecretsEverywhereTest {
    private static void assertMasked(UnaryOperator<String> mask, String lines) {
        assertAll(Arrays.stream(lines.split("\n")).map(line -> () -> {
            String expected = line.replaceAll("‹[^›]*›", "•••");
            assertEquals(expected, mask.apply(line.replace("‹", "").replace("›", "")));
            assertEquals(expected, mask.apply(expected), "once is enough");
        }));
    }

    private static void assertText(String lines) {
        assertMasked(SecretMask::text, lines);
    }

    @Test
    void phoneNumbersAndFileNamesOfChatsAreNotSecret() {
        assertMasked(SecretMask::json, """
                {"sender":"+62 812 3456 7890","senderAddress":"+4111111111111111","addresses":["36000","+36227206271667"]}
                {"sender":"PIN","senderAddress":"123456","position":1234,"replyTo":"123456","from_id":"user4111111111111111"}
                {"attachments":[{"name":"4111111111111111.jpg","folder":"ada_4111111111111111","type":"image","bytes":123456}]}
                {"fileName":"4111111111111111_123_n.mp4","subject":"‹4111111111111111›.Exp 12/30"}""");
    }

    @Test
    void codesOfLoginsAreSecretAndOtherCodesAreNot() {
        assertText("""
                https://app.example/callback?code=‹4/0AX4XfWhq›&scope=email
                https://app.example/home?code=‹abc123›&state=xyz
                https://app.example/home?state=xyz&code=‹SplxlOBeZQQYbYS6WxSbIA›#top
                https://app.example/home?code=‹SplxlOBeZQQYbYS6WxSbIA›
                https://app.example/verify?code=‹123456›
                GET /oauth/cb?code=‹SplxlOBe1›&x=1
                https://shop.example/?code=SUMMER&lang=de
                https://shop.example/?code=SUMMERSALE2024&lang=de
                https://shop.example/?code=de
                https://shop.example/?code=94103&state=CA""");
    }

    @Test
    void tokensInPathsAreSecretAfterWordsThatLetSomebodyIn() {
        assertText("""
                https://x.example/reset-password/‹a8Fk29dkPq01LmZ›
                https://x.example/reset/MQ/‹5x2-abc8d7e6f5a4b3c2d1›/?lang=de
                or www.x.example/reset/‹a8Fk29dkPq01LmZ›, and/or password: ‹x›
                see (https://x.example/invite/‹aB3dE5fG7h›) now
                https://x.example/magic-link/‹0b1f2c3d4e5f60718293a4b5c6d7e8f9›?a=1
                https://x.example/s/‹eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxMjM0In0.dozjgNryP4J3jVmNHl0w5N›/go
                https://hooks.slack.com/services/‹T00000000A/B1›
                https://x.example/reset-password/how-to-reset-in-2024
                https://x.example/wiki/Password/History_of_passwords
                https://login.example.com/0b1f2c3d-4e5f-6071-8293-a4b5c6d7e8f9/home
                https://x.example/photo/0b1f2c3d4e5f60718293a4b5c6d7e8f9""".replace("‹T00000000A/B1›", "‹T00000000A›/B1"));
    }

    @Test
    void encodedNamesAndAddressesWithinAddressesAreRead() {
        assertText("""
                https://x.example/?%74oken=‹abc12345›&b=1
                https://x.example/?redirect=https%3A%2F%2Fy.example%2F%3Ftoken%3D‹abc12345›%26b%3D1&c=2
                https://x.example/?u=https%253A%252F%252Fy.example%252F%253Fpassword%253D‹hunter2›%2526b&c=2
                https://x.example/?next=%2Freset-password%2F‹a8Fk29dkPq01LmZ›&c=2
                https://x.example/?password=‹a%26b›&c=2
                https:\\/\\/x.example\\/?a=1\\u0026token\\u003d‹abc12345›\\u0026b=1
                otpauth://totp/Example:ada?secret=‹JBSWYDPEHPKPXP›&issuer=Example""");
    }

    @Test
    void sentencesTellPasswordsAndCodes() {
        assertText("""
                Hi, your password is ‹hunter2›. Bye
                The password for the wifi is ‹horse9battery›
                Your password is "‹sunshine›"
                Ihr Passwort lautet: ‹geheim77›
                Dein Passwort ist ‹geheim77›!
                Votre mot de passe est ‹soleil12›
                Su contraseña es ‹verano12›
                La password è ‹estate12›
                Je wachtwoord is ‹zomer123›
                A sua senha é ‹verao123›
                machine x.example login ada password ‹hunter2›
                My PIN is ‹4711›
                your code is ‹123456›
                Your verification code: ‹123456›
                ‹123456› is your Google verification code.
                G-‹123456› is your Google verification code.
                Dein Code lautet ‹123456›
                ‹123456› ist Ihr Bestätigungscode
                Votre code de vérification est ‹123456›
                Tu código es ‹123456›
                Il tuo codice è ‹123456›
                Je code is ‹123456›
                Seu código é ‹123456›""");
    }

    @Test
    void aWordBelowTheTitlePasswordIsOne() {
        assertEquals("•••", SecretMask.body("Wifi password", "sunshine"));
        assertEquals("Never share it", SecretMask.body("My password", "Never share it"));
        assertEquals("sunshine", SecretMask.body("Weather", "sunshine"));
    }

    @Test
    void aMailAboutPasswordsKeepsItsWords() {
        assertText("""
                Your password is important. Is it safe? A password is never 123 or so.
                Das Passwort ist 10 Zeichen lang, und der Code ist gut.
                Your postal code is 94103 and your area code is 4155
                The flight is LH1234, and I forgot my password
                The code of conduct is from 2024
                My phone is 4155550123, order 1234567 is on its way
                Your booking is 12345678 at 2024-05-06 in 47.12345, 8.12345
                https://www.google.com/maps/place/?q=place_id:ChIJN1t_tDeuEmsRUsoyG83frY4&ftid=0x89c25a:0x1d2&cid=123456789012
                https://www.youtube.com/watch?v=dQw4w9WgXcQ&list=PLrAXtmErZgOeiKm4sgNOknGvNjby9efdf
                3f2504e0-4f89-11d3-9a0c-0305e82c3301 da39a3ee5e6b4b0d3255bfef95601890afd80709""");
    }

    @Test
    void cardsMayBeGroupedInAnyUsualWayAndAccountsAreNoCards() {
        assertText("""
                ‹4111111111111111›
                ‹4111.1111.1111.1111› ok
                ‹4111  1111  1111  1111›
                ‹4111\u00a01111\u00a01111\u00a01111›
                ‹4111–1111–1111–1111›
                ‹41111111 11111111›
                ‹3782 822463 10005›
                ‹3782-8224-6310-005›
                ‹3056 930902 5904›
                ‹4111 1111 1111 1111› 12/27 123
                ‹4111111111111111› 12/27
                AT71 4111 1111 1111 1111
                4111 1111 1111 1112""");
    }

    @Test
    void keysAndNetworksAreKnownByTheirForm() {
        assertText("""
                curl -H 'Authorization: ‹Bearer abc def'›
                WIFI:S:Home;T:WPA;P:‹hunter2;;›
                psk=‹horse›
                sharedKey: ‹horse›
                aws_secret_access_key = ‹wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY›
                ‹AKIAIOSFODNN7EXAMPLE› and ‹xoxb-123456789012-abcdefghij›
                <string name="password">‹hunter›</string>
                <entry key="password" value="‹hunter›"/>
                {\\"name\\":\\"password\\",\\"value\\":\\"‹hunter›\\"}
                <password>‹hunter›</password><a>b</a>""".replace("‹hunter2;;›", "‹hunter2›;;"));
    }

    @Test
    void secretsInJsonAreKnownByTheNamesAroundThem() {
        assertMasked(SecretMask::json, """
                {"cookies":{"a":{"value":"‹x›","path":"/"},"b":{"value":"‹y›"}},"c":{"value":"z"}}
                {"cookies":{"sid":"‹x›"},"b":"c"}
                {"cookies":[{"name":"a","value":"‹x›"},{"name":"b","value":"‹y›"}],"b":"c"}
                [{"name":"password","value":"‹x›"},{"name":"city","value":"Bern"}]
                [{"value":"‹x›","name":"wifi_password"},{"value":"Bern","name":"city"}]
                {"passwords":{"mail":"‹x›"},"password":{"min":8}}
                {"session":{"value":"2020-01-01T00:00:00Z","start":"2020-01-01"}}""");
    }

    @Test
    void documentsMayBeJson() {
        assertText("""
                {"cookies":{"a":{"value":"‹x›"}},"fields":[{"value":"‹y›","name":"password"}]}""");
    }

    /** Each of them would take hours if every part were followed to the end. */
    @Test
    void aTextFullOfBeginningsIsReadOnce() throws ReflectiveOperationException {
        for (String part : List.of(
                "?key=",
                "://a?code=1&",
                "https://a/?token=",
                "://reset/a1b2c3d4e5/",
                "%2525",
                "1234 is ",
                "WIFI:",
                "AT02 ",
                "{\"cookies\":",
                "{\"value\":\"a\",",
                "<password>")) {
            MaskingSteps.assertLinear(part);
        }
    }
}
