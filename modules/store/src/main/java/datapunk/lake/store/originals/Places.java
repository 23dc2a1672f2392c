package datapunk.lake.store.originals;

import java.util.List;

/**
 * The values of {@code import.place} that concern a process.
 *
 * @param folder id of its data folder, or empty
 * @param shared whether it keeps originals in the store of all hosts
 */
public record Places(String folder, boolean shared) {
    private static final String SHARED = "shared";

    /** Where it stores originals. */
    public String store() {
        return shared ? SHARED : folder;
    }

    /** Whether it can read the files of an import at this place. */
    public boolean reaches(String place) {
        return place.isEmpty() || place.equals(folder) || place.equals(store());
    }

    /** Where its originals may have been before the store was changed. */
    List<String> earlier() {
        return shared ? List.of("", folder) : List.of(SHARED);
    }
}
