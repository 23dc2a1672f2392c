package datapunk.lake.formats.documents;

import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.SecretColumns;
import datapunk.lake.formats.json.JsonOutline;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Recognises files that hold nothing but passwords, cookies, keys or the entries of web forms. */
public final class SecretFile {
    private static final int HEAD = 1 << 16;

    /** What only stands in such files, in lower case. */
    private static final List<String> SIGNS = List.of(
            "private key-----",
            "private key block-----",
            "putty-user-key-file",
            "http cookie file",
            "presharedkey",
            "<keymaterial>",
            "wpa_passphrase",
            "psk=\"",
            "otpauth://",
            "otpauth-migration://");

    /** What each cookie has in the lists that programs write. */
    private static final List<String> COOKIE = List.of("domain", "name", "value", "path");

    private SecretFile() {}

    /** Whether a text is that of such a file. @param bytes the text in UTF-8 */
    public static boolean isSecret(byte[] bytes) {
        byte[] begin = bytes.length > HEAD ? Arrays.copyOf(bytes, HEAD) : bytes;
        var head = new ContentHead(begin);
        JsonOutline json = JsonOutline.of(head);
        if (json.hasAny(
                        "Autofill",
                        "Autofill Profile",
                        "cookies",
                        "Cookies",
                        "passwords",
                        "Credit Cards",
                        "credit_cards")
                || json.names().containsAll(COOKIE)) {
            return true;
        }
        return hasKeys(new String(begin, StandardCharsets.UTF_8)) || isTableOfPasswords(CsvHead.of(head));
    }

    /** Whether a text has the signs of a file with keys or cookies. */
    public static boolean hasKeys(String text) {
        return SIGNS.stream().anyMatch(text.toLowerCase(Locale.ROOT)::contains);
    }

    private static boolean isTableOfPasswords(CsvHead table) {
        List<List<String>> rows = table.rows();
        if (rows.isEmpty() || rows.getFirst().size() < 2) {
            return false;
        }
        // A spreadsheet program saves title rows with as many cells as the header below them.
        return SecretColumns.isIn(rows.getFirst())
                || rows.stream()
                        .takeWhile(row -> row.size() == rows.getFirst().size())
                        .anyMatch(row -> PasswordTables.isHeader(PasswordTables.clean(row.stream())));
    }
}
