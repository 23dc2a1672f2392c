package datapunk.lake.formats.archive;

import java.util.Optional;

/** Checks the names of archive entries for paths that lead outside of the archive. */
final class EntryNameCheck {
    private EntryNameCheck() {}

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
