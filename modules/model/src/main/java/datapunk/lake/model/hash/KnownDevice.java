package datapunk.lake.model.hash;

import java.util.HexFormat;

/** Device tags that carry an id which the lake has already assigned, as its own exports do. */
public final class KnownDevice {
    private static final String PREFIX = "lake-device:";
    private static final int ID_END = PREFIX.length() + 16;

    private KnownDevice() {}

    /** The tag of the device with this id and name. */
    public static String tag(long id, String name) {
        return PREFIX + HexFormat.of().toHexDigits(id) + name;
    }

    /** The id of any tag: the one it carries, or else its hash. */
    public static long id(String tag) {
        return carriesId(tag) ? HexFormat.fromHexDigitsToLong(tag, PREFIX.length(), ID_END) : Hash64.of(tag);
    }

    /** What to call the device of any tag. */
    public static String label(String tag) {
        return carriesId(tag) ? tag.substring(tag.length() > ID_END ? ID_END : PREFIX.length()) : tag;
    }

    private static boolean carriesId(String tag) {
        return tag.startsWith(PREFIX)
                && tag.length() >= ID_END
                && tag.substring(PREFIX.length(), ID_END).chars().allMatch(HexFormat::isHexDigit);
    }
}
