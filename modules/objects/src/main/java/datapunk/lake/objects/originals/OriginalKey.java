package datapunk.lake.objects.originals;

import datapunk.lake.model.Owner;
import java.util.regex.Pattern;

/** The key of an uploaded file, {@code ACCOUNT/SHA-256}. Accounts never share a file. */
public final class OriginalKey {
    private static final Pattern KEY = Pattern.compile("[0-9]{1,9}/[0-9a-f]{64}");

    private OriginalKey() {}

    /** The key of this content in this account. */
    public static String of(Owner owner, String sha256) {
        return owner.shard() + "/" + sha256;
    }

    /** Whether a text is such a key. */
    public static boolean isKey(String text) {
        return KEY.matcher(text).matches();
    }

    /** The account of a key. */
    public static Owner owner(String key) {
        return new Owner(Integer.parseInt(key.substring(0, key.indexOf('/'))));
    }

    /** The SHA-256 in a key. */
    public static String sha256(String key) {
        return key.substring(key.indexOf('/') + 1);
    }
}
