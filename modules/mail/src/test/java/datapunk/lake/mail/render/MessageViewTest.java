package datapunk.lake.mail.render;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.mail.MailApi.MailFile;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.formats.mail.MailBytes;
import datapunk.lake.formats.mail.MimeMessage;
import datapunk.lake.ingest.transform.SecretFilter;
import datapunk.lake.mail.header.StoredHeaders;
import datapunk.lake.mail.query.StoredEmail;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the reader shows of well-formed, hostile and broken emails. */
class MessageViewTest {
    private static final String PNG =
            "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==";
    private static final Secrets SECRETS =
            new Secrets(texts -> texts.stream().map(SecretFilter::find).toList());
    private static final StoredEmail STORED =
            new StoredEmail(new ItemId(0, new UUID(0, 1)), "Hello", "Stored text", new StoredHeaders(new JsonObject()));

    private static Path folder;

    @BeforeAll
    static void start(@TempDir Path temporary) {
        folder = temporary;
    }

    private static MailBytes bytes(String mail, boolean quoted) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "mail", ""), "before" + mail + "after");
        return new MailBytes(file, "before".length(), mail.getBytes(StandardCharsets.UTF_8).length, quoted);
    }

    private static MimeMessage parse(String mail) throws IOException {
        return MimeMessage.read(bytes(mail, false), "").orElseThrow();
    }

    private static JsonObject view(String mail) throws IOException {
        return new MessageView(STORED, SECRETS).of(parse(mail), false);
    }

    private static JsonObject html(String html) throws IOException {
        return view("Content-Type: text/html\n\n" + html + "\n");
    }

    private static Document page(JsonObject view) {
        return Jsoup.parse(view.getString("html"));
    }

    private static String multipart(String type, String... parts) {
        String boundary = "--" + type;
        return "Content-Type: multipart/" + type + "; boundary=" + type + "\n\n" + boundary + "\n"
                + String.join("\n" + boundary + "\n", parts) + "\n" + boundary + "--\n";
    }

    private static String file(String headers, byte[] content) {
        return headers + "\nContent-Transfer-Encoding: base64\n\n"
                + Base64.getMimeEncoder().encodeToString(content);
    }

    private static List<Object> column(JsonObject view, String array, String field) {
        return view.getJsonArray(array).stream()
                .map(row -> ((JsonObject) row).getValue(field))
                .toList();
    }

    private static byte[] read(MailFile file) throws IOException {
        try (InputStream in = file.content().open()) {
            return in.readAllBytes();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<script>evil()</script><p onclick=evil()>",
                "<svg onload=evil()><image href='//evil.test/a'/><style>@import '//evil.test/a';</style></svg>",
                "<form action='//evil.test'><input type=image src='//evil.test/a'><button formaction='//evil.test'></form>",
                "<a href=' java&#9;script:evil()'>a</a><a href='data:text/html,evil'>b</a><a href='/api/evil'>c</a>",
                "<div style='background:\\75rl(//evil.test/a);list-style-image:url(//evil.test/b);background-image:image-set(\"//evil.test\" 1x)'>",
                "<link rel=stylesheet href='//evil.test'><meta http-equiv=refresh content='0;url=//evil.test'><base href='//evil.test'>",
                "<iframe srcdoc='evil' src='//evil.test'></iframe><object data='//evil.test'></object><video poster='//evil.test'></video>",
                "<picture><source srcset='//evil.test/a'><img srcset='//evil.test/b 2x' src='/evil'></picture><image src='//evil.test'>",
                "<img src='data:image/svg+xml,<svg onload=evil()>'><img data-part=evil><a href='https://a.test' ping='//evil.test'>a</a>",
                "<!--[if mso]><img src='//evil.test'><![endif]--><body background='//evil.test' onload=evil()>"
            })
    void nothingThatRunsOrLoadsRemains(String hostile) throws IOException {
        String html = html("<p>Hello</p>" + hostile).getString("html");
        assertTrue(html.contains("<p>Hello</p>"), html);
        assertFalse(html.contains("evil"), html);
    }

    @Test
    void formattingAndLinksStayAndRemovalsAreReported() throws IOException {
        JsonObject view = html("""
                <style>p { background: url("https://t.test/1") }</style><script>x()</script>
                <table background="http://t.test/2"><tr><td style="color:red;background-image:url(//t.test/3)">
                <a href="https://a.test/?a=1&amp;b=2" target="_top">Shop</a><img src="https://t.test/4" alt="Logo"></table>""");
        assertEquals(4, view.getInteger("blockedImages"));
        assertEquals(List.of("active-content"), column(view, "notices", "code"));
        assertEquals("color:red", page(view).select("td").attr("style"));
        assertEquals(
                "https://a.test/?a=1&b=2",
                page(view).select("a[target=_blank][rel='noopener noreferrer']").attr("href"));
        assertEquals("Logo", page(view).select("img:not([src])").attr("alt"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <p>Pass<b>word:</b> hun<i>ter</i>2x9</p><p>Bye</p>                       | Password: ••• Bye
            <table><tr><td>Password:</td> <td>hunter2x9</td></tr></table>Bye         | Password: ••• Bye
            Card <b>4111</b>&nbsp;<b>1111</b> <b>1111</b> <b>11&#x200b;11</b> used   | Card ••• used
            Your password is <span style=color:red>&#104;unter2x9</span>             | Your password is •••
            """)
    void secretsAreMaskedAcrossTags(String html, String shown) throws IOException {
        assertEquals(shown, page(html(html)).text());
    }

    @Test
    void aLinkWithASecretIsMaskedAndNotClickable() throws IOException {
        Document page = page(
                html("<a href='https://a.test/reset?token=a1b2c3d4e5f6g7h8'>Reset</a><img alt='password: hunter2x9'>"));
        assertEquals(
                "https://a.test/reset?token=•••", page.select("a:not([href])").attr("title"));
        assertEquals("password: •••", page.select("img").attr("alt"));
    }

    @Test
    void onlyDetectedRasterImagesAreInline() throws IOException {
        byte[] png = Base64.getDecoder().decode(PNG);
        byte[] bomb = ByteBuffer.wrap(png.clone())
                .putInt(16, 50_000)
                .putInt(20, 50_000)
                .array();
        byte[] svg = "<svg xmlns='http://www.w3.org/2000/svg' onload='x()'/>".getBytes(StandardCharsets.UTF_8);
        String mail = multipart(
                "related",
                multipart(
                        "alternative",
                        "\nPlain",
                        "Content-Type: text/html\n\n<img src='CID:a%40x'><img src=cid:b><img src=cid:c><img src='data:text/html;base64,"
                                + PNG + "'>"),
                file("Content-Type: application/x-unknown\nContent-ID: <a@x>", png),
                file("Content-Type: image/png\nContent-ID: <b>", svg),
                file("Content-Type: image/png\nContent-ID: <c>", bomb));
        JsonObject view = view(mail);
        assertEquals("Plain", view.getString("text"));
        assertEquals(List.of("2"), page(view).select("img").eachAttr("data-part"));
        assertEquals(
                List.of("data:image/png;base64," + PNG),
                page(view).select("img").eachAttr("src"));
        assertEquals(List.of(true, false, false), column(view, "attachments", "inline"));
        assertEquals(List.of("image-unavailable"), column(view, "notices", "code"));
        assertEquals("image/png", MailFiles.part(parse(mail), 2, SECRETS).type());
        assertEquals(
                "application/octet-stream",
                MailFiles.part(parse(mail), 3, SECRETS).type());
    }

    @Test
    void attachmentsAreDecodedExactly() throws IOException {
        var content = new byte[300_001];
        new Random(1).nextBytes(content);
        String mail = multipart(
                        "mixed",
                        "\nText",
                        file("Content-Disposition: attachment; filename*=utf-8''..%2FB%C3%A4r.bin", content),
                        "Content-Disposition: attachment\nContent-Transfer-Encoding: quoted-printable\n\na=3D=\nb\nc")
                .replaceAll("\r?\n", "\r\n");
        MailFile file = MailFiles.part(parse(mail), 1, SECRETS);
        assertEquals("Bär.bin", file.name());
        assertArrayEquals(content, read(file));
        assertEquals("a=b\r\nc", new String(read(MailFiles.part(parse(mail), 2, SECRETS)), StandardCharsets.UTF_8));
    }

    @Test
    void theOriginalLosesOnlyTheWrappingOfItsFile() throws IOException {
        String mail = "Subject: A\r\n\r\nFrom here\r\n>From there\r\n> From afar\r\n";
        String quoted = mail.replaceAll("(?m)^(>*From )", ">$1");
        String apple = mail.length() + "\n" + mail + "<?xml version=\"1.0\"?><plist/>";
        for (MailBytes bytes : List.of(bytes(mail, false), bytes(quoted, true), bytes(apple, false))) {
            MimeMessage message = MimeMessage.read(bytes, "").orElseThrow();
            assertEquals(mail, new String(read(MailFiles.original(message, "A", SECRETS)), StandardCharsets.UTF_8));
            assertEquals(
                    "From here\n>From there\n> From afar",
                    new MessageView(STORED, SECRETS).of(message, false).getString("text"));
        }
    }

    @Test
    void flowedTextIsUnwrapped() throws IOException {
        String mail = "Content-Type: text/plain; format=flowed\n\n> one \n> two\nthree \n four \n-- \nAda\n";
        assertEquals("> one two\nthree four \n-- \nAda", view(mail).getString("text"));
    }

    @Test
    void htmlThatCannotBeShownWholeFallsBackToTheText() throws IOException {
        for (String html : List.of(
                "<div>".repeat(100_000) + "Deep",
                "<br>".repeat(60_000),
                "words ".repeat(400_000),
                "<p" + " a".repeat(100_000) + ">")) {
            JsonObject view = html(html);
            assertNull(view.getString("html"));
            assertEquals("Stored text", view.getString("text"));
            assertEquals(List.of("html-too-complex"), column(view, "notices", "code"));
        }
        assertEquals("Deep", page(html("<div>".repeat(250) + "Deep")).text());
    }

    @Test
    void brokenAndHugeStructuresAreReported() throws IOException {
        String nested = IntStream.range(0, 200)
                .mapToObj(i -> "Content-Type: multipart/mixed; boundary=b" + i + "\n\n--b" + i + "\n")
                .collect(Collectors.joining());
        String start = "Content-Type: multipart/mixed; boundary=b\n\n";
        assertEquals(List.of("mime-too-complex"), column(view(nested + "\nDeep\n"), "notices", "code"));
        assertEquals(
                List.of("mime-too-complex"), column(view(start + "--b\n\nPart\n".repeat(5_000)), "notices", "code"));
        assertEquals(List.of("mime-damaged"), column(view(start + "No boundary\n"), "notices", "code"));
        assertEquals(List.of("mime-damaged"), column(view(start + "--b\n\nCut of"), "notices", "code"));
        assertEquals(
                List.of("text-truncated"),
                column(view("Subject: A\n\n" + "words\n".repeat(400_000)), "notices", "code"));
    }

    @Test
    void withoutTheOriginalTheStoredTextIsMasked() {
        var stored = new StoredEmail(STORED.id(), "Wifi password", "hunter2x9", STORED.headers());
        JsonObject view = new MessageView(stored, SECRETS).withoutOriginal(Fault.missing("media-moved", "Moved."));
        assertEquals("•••", view.getString("text"));
        assertEquals(JsonObject.of("code", "media-moved", "detail", "Moved."), view.getJsonObject("unavailable"));
    }

    @Test
    void fileNamesAreSafe() {
        assertEquals("a_b.txt", MailFiles.safeName("C:\\x\\a\"\r\nb.txt. ", "x"));
        assertEquals("photogpj.exe", MailFiles.safeName("photo" + (char) 0x202e + "gpj.exe", "x"));
        assertEquals("_CON.txt", MailFiles.safeName("CON.txt", "x"));
        assertEquals("x", MailFiles.safeName("../..", "x"));
        assertEquals("a".repeat(87) + "…aaaaaaaa.pdf", MailFiles.safeName("a".repeat(999) + ".pdf", "x"));
    }

    @Test
    void theAddressesOfRemoteImagesAreGivenOnlyOnRequest() throws IOException {
        String mail = """
                Content-Type: text/html

                <img src="//a.test/logo.png"><img src="https://a.test/p.gif" width="1" height="1">
                <img src="ftp://a.test/x.png"><img data-remote="https://a.test/forged.png">
                """;
        JsonObject blocked = new MessageView(STORED, SECRETS).of(parse(mail), false);
        assertFalse(blocked.getString("html").contains("a.test"));
        assertEquals("3 1", blocked.getValue("blockedImages") + " " + blocked.getValue("remoteImages"));
        JsonObject shown = new MessageView(STORED, SECRETS).of(parse(mail), true);
        assertEquals(1, shown.getString("html").split("a\\.test", -1).length - 1);
        assertTrue(shown.getString("html").contains("data-remote=\"https://a.test/logo.png\""));
        assertEquals(2, shown.getInteger("blockedImages"));
    }
}
