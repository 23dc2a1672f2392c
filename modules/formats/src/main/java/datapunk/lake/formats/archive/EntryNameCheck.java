package datapunk.lake.formats.archive;

import java.util.Optional;
import java.util.regex.Pattern;

/** Checks the names of archive entries for paths that lead outside of the archive. */
public final class EntryNameCheck {
    /** Control characters, and what ends the path of a whole folder. */
    private static final Pattern UNSAFE = Pattern.compile("[\\x00-\\x1f\\x7f-\\x9f]|\\*$");

    private EntryNameCheck() {}

    /** The path of an entry in import reports. */
    public static String joinPath(String archive, String name) {
        boolean safe = !name.endsWith("*");
        for (int i = 0; i < name.length(); i++) {
            safe &= !Character.isISOControl(name.charAt(i));
        }
        return archive + "!/" + (safe ? name : UNSAFE.matcher(name).replaceAll("?"));
    }

    /** Why an entry of this name is refused, or empty. */
    static Optional<String> refusal(String name) {
        String path = name.replace('\\', '/');
        boolean absolute = path.startsWith("/")
                || path.length() > 2
                        && path.charAt(1) == ':'
                        && path.charAt(2) == '/'
                        && Character.isLetter(path.charAt(0));
        boolean climbs = path.contains("..") && ("/" + path + "/").contains("/../");
        if (absolute || climbs || path.indexOf('\0') >= 0) {
            return Optional.of("Skipped because its path points outside the archive.");
        }
        return Optional.empty();
    }
}
