package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Keeps root from restoring a managed database where PostgreSQL, or the owner of the folder, could not use it. */
final class RootRestoreCheck {
    private RootRestoreCheck() {}

    /** Refuses root a data folder that belongs to another user, or lies in another user's private folder. */
    static void require(Path data) throws IOException {
        Path database = PrivatePostgres.folderOf(data.resolve("postgres"));
        if (!System.getProperty("user.name").equals("root") || (Files.exists(database) && !isForeign(database))) {
            return;
        }
        Path absolute = data.toAbsolutePath().normalize();
        for (Path folder = absolute; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder) && isForeign(folder) && (folder.equals(absolute) || isPrivate(folder))) {
                String owner = Files.getOwner(folder).getName();
                throw new CommandException(folder + " belongs to the user " + owner
                        + ", so root cannot restore a lake there. Nothing was changed. Run this command as " + owner
                        + ", who must be able to read the backup, or set LAKE_DATA to another folder.");
            }
        }
    }

    private static boolean isForeign(Path path) throws IOException {
        return !Files.getAttribute(path, "unix:uid").equals(0);
    }

    private static boolean isPrivate(Path folder) throws IOException {
        return !Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_EXECUTE);
    }
}
