package datapunk.lake.app.cli.options;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.servers.OsAccount;
import datapunk.lake.servers.PrivatePostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;

/** Keeps root from creating a managed database where PostgreSQL, or the owner of the folder, could not use it. */
public final class RootFolderCheck {
    private RootFolderCheck() {}

    /** Refuses a first start that would fail. Without namespaces, PostgreSQL has an account that is let into the folder. */
    public static void checkStart(LakeConfig config) {
        if (isManagedByRoot(config) && !Files.exists(findDatabase(config)) && OsAccount.hasNamespaces()) {
            try {
                requireOwnFolder(config.data(), "");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Refuses a restore in another user's folder, unless root already has a database there. */
    public static void checkRestore(LakeConfig config) throws IOException {
        Path database = findDatabase(config);
        if (isManagedByRoot(config) && (!Files.exists(database) || isForeign(database))) {
            requireOwnFolder(config.data(), ", who must be able to read the backup");
        }
    }

    private static boolean isManagedByRoot(LakeConfig config) {
        return System.getProperty("user.name").equals("root")
                && config.databaseUrl().isEmpty()
                && config.storage().cluster().isEmpty();
    }

    private static Path findDatabase(LakeConfig config) {
        return PrivatePostgres.folderOf(config.data().resolve("postgres"));
    }

    private static void requireOwnFolder(Path data, String condition) throws IOException {
        Path absolute = data.toAbsolutePath().normalize();
        for (Path folder = absolute; folder != null; folder = folder.getParent()) {
            if (Files.exists(folder) && isForeign(folder) && (folder.equals(absolute) || isPrivate(folder))) {
                String owner = Files.getOwner(folder).getName();
                throw new CommandException(folder + " belongs to the user " + owner
                        + ", so root cannot keep a lake there. Nothing was changed. Run this command as " + owner
                        + condition + ", or set LAKE_DATA to another folder.");
            }
        }
    }

    private static boolean isForeign(Path path) throws IOException {
        return !Files.getAttribute(path, "unix:uid").equals(0);
    }

    private static boolean isPrivate(Path folder) throws IOException {
        boolean hasRootGroup = Files.getAttribute(folder, "unix:gid").equals(0);
        return !Files.getPosixFilePermissions(folder)
                .contains(hasRootGroup ? PosixFilePermission.GROUP_EXECUTE : PosixFilePermission.OTHERS_EXECUTE);
    }
}
