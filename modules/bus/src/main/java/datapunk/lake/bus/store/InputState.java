package datapunk.lake.bus.store;

import java.util.Locale;

/** Whether the lake has its own copy of a file or folder that was imported by path or URL. */
public enum InputState {
    /** It has a durable copy with the bytes that were imported. */
    KEPT,
    /** It will make one once the import has ended. */
    COPYING,
    /** The user wants none. */
    DECLINED,
    /** It will make one once the disk or the member's quota has room. */
    NO_SPACE,
    /** The file was gone or unreadable. It is tried again at each start. */
    MISSING,
    /** The file no longer had the bytes that were imported. */
    CHANGED,
    /** Folders stay in place. */
    FOLDER;

    /** Its name in the database and the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The state with this name in the database, where a file of an earlier release waits as {@code earlier}. */
    public static InputState of(String code) {
        return code.equals("earlier")
                ? COPYING
                : valueOf(code.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
