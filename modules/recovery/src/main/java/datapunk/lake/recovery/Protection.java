package datapunk.lake.recovery;

import datapunk.lake.model.program.CommandName;
import java.util.Optional;

/** Whether an archive is as private as it must be. */
public enum Protection {
    /** It is encrypted, or inside the data folder. */
    PRIVATE,
    /** An older release began it, and it continues until the recovery key is confirmed. */
    UNENCRYPTED,
    /** Nothing is archived until the recovery key is confirmed. */
    WAITING;

    /** What the user must do. */
    public Optional<String> advise() {
        String confirm =
                "Confirm the recovery key in Settings › Backup, or with: " + CommandName.with("backup --confirm-key");
        return switch (this) {
            case PRIVATE -> Optional.empty();
            case UNENCRYPTED -> Optional.of("The archive is not encrypted. " + confirm);
            case WAITING -> Optional.of("Archiving has not begun, because the archive must be encrypted. " + confirm);
        };
    }
}
