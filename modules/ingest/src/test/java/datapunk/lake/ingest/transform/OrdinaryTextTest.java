package datapunk.lake.ingest.transform;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** In each line, what stands between ‹ and › is secret, and nothing else. */
class OrdinaryTextTest {
    private static void assertMasked(String lines) {
        assertAll(lines.lines()
                .map(line -> () ->
                        assertEquals(line.replaceAll("‹[^›]*›", "•••"), SecretMask.text(line.replaceAll("[‹›]", "")))));
    }

    @Test
    void proseAfterTheNameOfASecretStays() {
        assertMasked("""
                Cookie: chocolate chip, 200 g flour, 2 eggs
                Cookies: 12 oatmeal and 6 with raisins
                Fortune cookie: You will travel far.
                Authorization: granted by the board on Monday
                Authorization: pending
                Authorization: Basic rules apply
                Password: must contain eight letters
                Password: forgotten
                Password: 12 characters or more
                Password: pick something you can remember
                Passwort: bitte bis Montag ändern
                Mot de passe: doit contenir huit lettres
                Ticket: INC0012345 is closed
                Session: 2024-05-06 in room 4""");
    }

    @Test
    void numbersThatCountOrLocateSomethingStay() {
        assertMasked("""
                Bangalore, PIN 560001, India
                12 MG Road, Pune, Maharashtra, PIN: 411001
                The code is 1500 lines long.
                The code is 120000 lines of C.
                The code is 3000 commits behind, and the code is 4500 tests short.
                Der Code ist 1500 Zeilen lang.
                Mein Passwort war 2019 noch kurz.
                My password was 2018 already too short.
                The password is 100% safe, and the password is SHA256 hashed.
                Order no. 4000123456789017 ships Monday.
                Ihre Bestellnummer lautet 4111111111111111.
                Tracking number: 5555 5555 5555 4444
                DE00 4111 1111 1111 1111""");
    }

    @Test
    void secretsThatResembleProseAreMasked() {
        assertMasked("""
                Cookie: ‹sid=abc; theme=dark›
                Cookie: ‹31d4d96e407aad42›
                Authorization: ‹Basic YWRhOmhvcnNl›
                Authorization: ‹Token 9944b09199c62bcf›
                Password: ‹sunshine›
                Password: ‹correct› horse battery staple
                Password: ‹sunshine› for the guest network
                Password: ‹Sunshine› Please change it at once
                Password: ‹must4ng› is the new one
                Password: ‹01.01.1990›
                Password: "‹never›"
                password=‹none›
                My password is ‹2019›.
                My PIN is ‹4711› remember it
                My PIN is ‹1984› for the blue card
                PIN ‹560001›
                For the card from India use PIN ‹560001›
                Your code is ‹560001›, valid in India
                The code is ‹4711› for the front door.
                The code is ‹482913› enter it within a minute
                Your verification code is ‹4829› enter it now
                Session: ‹31d4d96e407aad4231d4›
                Order 12 was paid with ‹4111 1111 1111 1111›
                Customer card number: ‹4111111111111111›
                Visa reference ‹4111111111111111›""");
    }

    @Test
    void noLabelledNumberIsTakenForACard() {
        var random = new Random(6);
        for (int i = 0; i < 2000; i++) {
            String digits = String.format(Locale.ROOT, "%016d", random.nextLong(10_000_000_000_000_000L));
            assertMasked("Your order " + digits + " has shipped\nSendungsnummer: " + digits + "\nIBAN DE12 "
                    + digits.replaceAll("(.{4})", "$1 "));
        }
    }
}
