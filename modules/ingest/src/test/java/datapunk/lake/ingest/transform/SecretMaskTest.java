package datapunk.lake.ingest.transform;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SecretMaskTest {
    private static void assertText(String expected, String text) {
        assertEquals(expected, SecretMask.text(text));
        assertEquals(expected, SecretMask.text(expected), "once is enough");
    }

    /** Single quotes stand for double ones. */
    private static void assertJson(String expected, String json) {
        assertEquals(expected.replace('\'', '"'), SecretMask.json(json.replace('\'', '"')));
    }

    private static void assertLeft(String text) {
        assertSame(text, SecretMask.text(text));
        assertSame(text, SecretMask.json(text));
    }

    @Test
    void theIdOfABookingsEmailMayLookLikeAToken() {
        String json = "{\"email\":\"AAAB5S_Nke_sk-XIKJVxODs4aQTOILXJ\"}";
        assertEquals(json, SecretMask.json(json));
    }

    @Test
    void passwordsAreKnownByTheWordBeforeThem() {
        assertText("Wifi password: ••• for guests", "Wifi password: hunter2 for guests");
        assertText("Passwort:•••\nTür 3", "Passwort:geh,heim!\nTür 3");
        assertText("contraseña = '•••'", "contraseña = 'mi perro'");
        assertText("PIN: ••• for box 7", "PIN: 4711 for box 7");
        assertText("пароль: •••", "пароль: секрет");
    }

    @Test
    void aLabelCanHaveTwoWords() {
        for (String label : List.of(
                "API key",
                "My api Key",
                "Secret access key",
                "Private key",
                "Pre-shared key",
                "Client secret",
                "Licence key",
                "Wi-Fi key",
                "Recovery code",
                "Access token",
                "API-Schlüssel")) {
            assertText(label + ": ••• for the shop", label + ": q7Zk29xWp4Lm for the shop");
            assertText(label + " = '•••'", label + " = 'q7Zk29xWp4Lm'");
            assertJson("{'" + label + "':'•••'}", "{'" + label + "':'q7Zk29xWp4Lm'}");
        }
        assertText("API key: •••", "API key: VALUE");
        assertText("Your API key is •••.", "Your API key is q7Zk29xWp4Lm.");
        assertEquals("•••", SecretMask.body("Weather API key", "q7Zk29xWp4Lm"));
        assertLeft("API key: you can find it in the settings");
        assertLeft("The API key is missing since 2021.");
        assertLeft("Primary key: customer2021");
        assertLeft("Master key: under the mat");
    }

    /** Each of them would take hours if every word were followed to the end. */
    @Test
    void aTextFullOfWordsForSecretsIsReadOnce() throws ReflectiveOperationException {
        for (String word : List.of(
                "pin=", "token=", "cookie://", "password://", "sk-", "-----BEGIN ", "sig='", "eyJ.", "account no 1 ")) {
            MaskingSteps.assertLinear(word);
        }
    }

    @Test
    void headersAreSecretToTheEndOfTheLine() {
        assertText("GET /\nAuthorization: •••\nHost: x", "GET /\nAuthorization: Bearer abc def\nHost: x");
        assertText("Set-Cookie: •••", "Set-Cookie: sid=31d4d96e407aad42; Path=/");
        assertJson("{'headers':'Cookie: •••\\nHost: x'}", "{'headers':'Cookie: a=b; c=d\\nHost: x'}");
    }

    @Test
    void tokensInAddressesAreSecret() {
        assertText(
                "https://x.example/a?id=7&access_token=•••&lang=de#top",
                "https://x.example/a?id=7&access_token=31d4d96e407aad42&lang=de#top");
        assertText("https://x.example/?X-Amz-Signature=•••", "https://x.example/?X-Amz-Signature=fe5f80f77d5fa3beca");
        assertText("https://ada:•••@x.example/a", "https://ada:correct@x.example/a");
        assertLeft("https://x.example:8080/@ada and a@x.example");
        assertText("DB_PASS=•••", "DB_PASS=horse9battery");
        assertLeft("Furka Pass: 2429 m");
        assertLeft("https://accounts.example/?authuser=0&continue=https://x.example/");
    }

    @Test
    void plainNumbersAndWordsInAddressesAreNoTokens() {
        for (String parameter : List.of(
                "sid=02/08/23/1234567",
                "sid=02%2F08%2F23%2F1234567&mode=thread",
                "SID=20020823.",
                "ticket=HELP-10442",
                "ticket=INC0012345",
                "session=2024-spring",
                "session=keynote2019",
                "signature=2019-03-01",
                "cookies=1",
                "password=forgot")) {
            assertLeft("See https://news.example/article.pl?" + parameter);
        }
        for (String parameter : List.of(
                "sid=31d4d96e407aad42",
                "sid=a1b2c3d4",
                "sid=8462947103846294",
                "sid=8462-9471-0384-6294-7103",
                "session=kqzjxw83",
                "ticket=ST-1856339-aA5Yuvrxzpv8Tau1cYQ7",
                "sig=550e8400-e29b-41d4-a716-446655440000",
                "token=12345678",
                "password=sunshine")) {
            String address = "https://x.example/?" + parameter;
            assertText(address.substring(0, address.indexOf('=') + 1) + "•••", address);
        }
    }

    @Test
    void tokensAreKnownByTheirForm() {
        assertText("use ••• here", "use ghp_16C7e42F292c6912E7710c838347Ae178B4a here");
        assertText("•••", "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxMjM0In0.dozjgNryP4J3jVmNHl0w5N");
        assertText(
                "Key: •••\nbye",
                "Key: -----BEGIN RSA PRIVATE KEY-----\nMIIEow\nabc\n-----END RSA PRIVATE KEY-----\nbye");
        assertLeft("yes, sk-8 is a bus and eyJ is nothing");
    }

    @Test
    void cardsAreKnownByTheirCheckDigit() {
        assertText("Visa ••• until 12/27", "Visa 4111 1111 1111 1111 until 12/27");
        assertText("•••", "378282246310005");
        assertText("paid with •••.", "paid with 5555-5555-5555-4444.");
        assertJson("{'note':'•••'}", "{'note':'4111111111111111'}");
        assertLeft("4111 1111 1111 1112");
        assertLeft("https://www.example/photo/4111111111111111");
        assertLeft("4111 1111 1111 1111 2000 3000");
        assertLeft("0.4111111111111111");
        String identifiers = "{'deviceTag':'4111111111111111','n':4111111111111111}";
        assertJson(identifiers, identifiers);
    }

    @Test
    void anIbanKeepsItsLastFourCharacters() {
        assertText("IBAN: •••3000, BIC COBADEFF", "IBAN: DE89 3704 0044 0532 0130 00, BIC COBADEFF");
        assertText("•••7947", "NO9386011117947");
        assertText("to •••2606 12,50", "to FR14 2004 1010 0505 0001 3M02 606 12,50");
        assertText("•••3000 2024", "de89\u00a03704\u00a00044\n0532-0130-00 2024");
        assertText("IBAN•••4300BIC", "IBANNL91ABNA0417164300BIC");
        assertText("/IBAN/•••4300/NAME/Ida", "/IBAN/NL91ABNA0417164300/NAME/Ida");
        assertText("SEPA/•••4300/Rent?•••6819", "SEPA/NL91ABNA0417164300/Rent?GB29NWBK60161331926819");
        assertText("https://pay.example/?to=•••4300&n=1", "https://pay.example/?to=NL91ABNA0417164300&n=1");
        assertJson(
                "{'note':'to\\n•••4300','accountId':'•••6819'}",
                "{'note':'to\\nNL91ABNA0417164300','accountId':'GB29NWBK60161331926819'}");
    }

    @Test
    void aLabelledAccountNumberKeepsItsLastFourDigits() {
        for (String label : List.of(
                "account number ",
                "Your Account Number is ",
                "Account no.: ",
                "Acct #",
                "A/C No ",
                "Acc. no. ",
                "Sort code 12-34-56, account ",
                "Account number\n",
                "Account number | ",
                "Kontonummer: ",
                "Konto-Nr. ",
                "Kto.-Nr.:",
                "Kto. ",
                "Girokonto ",
                "Die Kontonummer lautet ",
                "Numéro de compte : ",
                "N° de compte ",
                "Número de cuenta: ",
                "Numero di conto ",
                "Rekeningnummer ")) {
            assertText(label + "•••9911 12.50", label + "55779911 12.50");
        }
        assertText("Account number: •••9911 12.50", "Account number: 5577 9911 12.50");
        assertText("Sort code and account number: •••9911.", "Sort code and account number: 12-34-56 / 55779911.");
        assertJson("{'accountNumber':'•••9911'}", "{'accountNumber':'55779911'}");
        assertLeft("Take into account 2019-2020, and the account 1234567.89 in all");
        assertLeft("Account number\n2024-03-01");
        assertLeft("Account number 4 has order number 55779911");
        assertLeft("https://shop.example/account/55779911?account=55779911");
    }

    @Test
    void accountNumbersAreMaskedBelowTheHeadingOfTheirColumn() {
        for (String table : List.of(
                "Bank,Account number,Phone\n\"Bank, Ltd\",%s,0301234567\nING,%s,0301234568",
                "| BLZ | Kontonummer |\n|---|---|\n| 37040044 | %s |\n| 50010517 | %s |",
                "Sort code    Account number\n20-45-77     %s\n20-45-78     %s\n\nCall 0301234567",
                "Account holder Account number Branch\nRobin Holm %s Leipzig\nIda Holm %s Halle",
                "Bank\nAccount number\nSparkasse\n%s\nING\n%s",
                "Account number\n%s\n%s\nPhone\n0301234567")) {
            String masked = table.formatted("•••9911", "•••6688");
            assertText(masked, table.formatted("55779911", "3344556688"));
            assertLeft(masked);
        }
        assertLeft("Please have your account number ready when\nyou call 0301234567");
        assertLeft("Account,Followers since,Total\nida,2024-03-01,1234567");
    }

    private static Item storeNote(String feed, String text, String attributes) {
        var id = new UUID(0, 1);
        return new Item(
                id,
                id,
                Feed.measured(feed),
                ObservationKind.NOTE,
                Span.TIMELESS,
                Optional.empty(),
                Texts.of("Ours", text),
                attributes,
                Optional.empty(),
                0);
    }

    @Test
    void aStoredNoteEndsAtAPasswordTableWithoutBordersAndKeepsTheRestAside() {
        for (List<String> note : List.of(
                List.of("evernote", "Site\nUsername\n", "Password\nShop\nida\nsunshine\nBank\nopen the door\nBuy milk"),
                List.of("evernote", "Site\n", "PW\nShop\nsunshine"),
                List.of("apple.notes", "Ours\n", "Bank | Password\nPostbank | sunshine\nBuy milk"),
                List.of("apple.notes", "", "Password | Where | Since\nsunshine | Shop"))) {
            Item masked = SecretFilter.maskStored(storeNote(note.get(0), note.get(1) + note.get(2), "{\"a\": 1.50}"))
                    .orElseThrow();

            assertEquals(note.get(1) + "•••", masked.texts().body());
            assertEquals(note.get(2), new JsonObject(masked.attributes()).getString("withheldText"));
            assertEquals(1.5, new JsonObject(masked.attributes()).getDouble("a"));
            assertEquals(Optional.empty(), SecretFilter.maskStored(masked));
        }
        for (String text : List.of("Bank\nChange password\nBuy milk", "Present\nPW\nIda", "To do\nPassword")) {
            assertEquals(Optional.empty(), SecretFilter.maskStored(storeNote("evernote", text, "{}")));
        }
    }

    @Test
    void aNoteLosesItsTableOfPasswords() {
        ItemRecord note = ItemRecord.of(Feed.measured("keep"), ObservationKind.NOTE, 0)
                .body("Logins\nSite | Username | Password\nshop.example | ida | Tr0ub4dor")
                .build();

        assertEquals("Logins\n•••", new SecretFilter(true).without(note).texts().body());
    }

    @Test
    void whatOnlyResemblesAnIbanIsLeft() {
        assertLeft("DE88 3704 0044 0532 0130 00");
        assertLeft("DE893704004405320130001");
        assertLeft("XDE89370400440532013000");
        assertLeft("DE98ZZZ09999999999");
    }

    @Test
    void aStatementThatStaysADocumentKeepsNoNumberOfAnAccountOrCard() {
        assertText(
                "Dato;Tekst;Beløb\n03.04.2024;Husleje •••6243;-650,00\n04.04.2024;\"•••\";Bar/Café;•••;•••3000\n",
                "Dato;Tekst;Beløb\n03.04.2024;Husleje DK5000400440116243;-650,00\n"
                        + "04.04.2024;\"4111 1111 1111 1111\";Bar/Café;5555555555554444;DE89370400440532013000\n");
    }

    @Test
    void jsonStaysValid() {
        assertJson("{'a':1,'password':'•••','b':2}", "{'a':1,'password':'x\\'y','b':2}");
        assertJson("{'wifiPassword':'•••','pin':'•••','b':2}", "{'wifiPassword':12345,'pin':1234,'b':2}");
        assertJson("{'tokens':['•••'],'b':[1]}", "{'tokens':['a1b2c3d4e5'],'b':[1]}");
        assertJson("{'password':null,'isPassword':true}", "{'password':null,'isPassword':true}");
        assertJson(
                "{'body':'{\\'password\\':\\'•••\\',\\'b\\':1}'}", "{'body':'{\\'password\\':\\'abc\\',\\'b\\':1}'}");
        assertJson("{'password':{'min':8}}", "{'password':{'min':8}}");
    }

    @Test
    void everythingElseIsLeft() {
        assertLeft("Shopping: 1234 things, spin: 500, at 12:30");
        assertLeft("The secret: never give up. Tokens: of love.");
        assertLeft("{\"placeId\":\"ChIJN1t_tDeuEmsRUsoyG83frY4\",\"time\":1600000000000,\"source\":\"WIFI\"}");
        assertLeft("");
    }
}
