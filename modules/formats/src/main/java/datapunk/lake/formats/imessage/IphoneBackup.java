package datapunk.lake.formats.imessage;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.sqlite.SqliteHead;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The backup of an iPhone on a computer, in which each file is named by the SHA-1 hash of its domain and path. */
public final class IphoneBackup {
    /** What to do about an encrypted backup. */
    public static final String ENCRYPTED = "This iPhone backup is encrypted, so its messages and notes cannot be read."
            + " In Finder, iTunes or Apple Devices, turn off \"Encrypt local backup\", back up again and import the"
            + " new backup. Or import them from a Mac; messages are in its folder Library/Messages.";

    static final String LOG = hash("HomeDomain-Library/SMS/sms.db-wal");
    private static final String DATABASE = hash("HomeDomain-Library/SMS/sms.db");
    private static final String FOLDER = DATABASE.substring(0, 2);
    private static final int CIPHER_BLOCK = 16;

    private IphoneBackup() {}

    /** Whether a folder is an encrypted backup. */
    public static boolean isEncrypted(Path folder) throws IOException {
        Path database = folder.resolve(FOLDER).resolve(DATABASE);
        if (!Files.isRegularFile(database, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(database)) {
            return isEncrypted(new ContentHead(in.readNBytes(CIPHER_BLOCK)).named(DATABASE));
        }
    }

    static boolean isEncrypted(ContentHead head) {
        return isDatabase(head.name()) && isCipherText(head);
    }

    /** Whether a file that has the name of a database is encrypted. */
    public static boolean isCipherText(ContentHead head) {
        return head.size() >= CIPHER_BLOCK && SqliteHead.of(head).isEmpty();
    }

    static boolean isDatabase(String name) {
        return name.equals(DATABASE);
    }

    /** Returns the path of an attachment in the backup. Backups before iOS 10 have no subfolders. */
    static String locate(String pathOnPhone, Content database) {
        String name = hash("MediaDomain-" + pathOnPhone.substring(pathOnPhone.indexOf("/Library/") + 1));
        return database.siblings().test("Manifest.mbdb") ? name : name.substring(0, 2) + "/" + name;
    }

    /** Returns the name of a file in a backup, given its domain, a dash and its path. */
    public static String hash(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
