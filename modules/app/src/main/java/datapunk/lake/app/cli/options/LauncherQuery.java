package datapunk.lake.app.cli.options;

import datapunk.lake.app.config.ConfigException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.servers.ServerSearch;

/** Answers the launcher, so that only the jar parses settings and searches for servers. */
public final class LauncherQuery {
    private LauncherQuery() {}

    /** With {@code data}, prints the data folder. With {@code missing}, prints the servers that must be installed. */
    public static void main(String[] arguments) {
        try {
            LakeConfig config = LakeConfig.read(System.getenv());
            if (arguments[0].equals("data")) {
                System.out.println(config.data());
                return;
            }
            ServerSearch search = ServerSearch.ofThisMachine();
            if (config.databaseUrl().isEmpty() && search.newest().isEmpty()) {
                System.out.println("postgresql");
            }
            if (config.redisUrl().isEmpty() && search.redis().isEmpty()) {
                System.out.println("redis");
            }
            if (config.databaseUrl().isEmpty()
                    && config.storage().recovery().archive().isPresent()
                    && !search.pgBackRest().fit()) {
                System.out.println("pgbackrest");
            }
        } catch (ConfigException _) {
            // The command itself reports this next, in the format that the user asked for.
            System.exit(1);
        }
    }
}
