package datapunk.lake.app.cli.options;

import datapunk.lake.app.config.ConfigException;
import datapunk.lake.app.config.LakeConfig;

/** Prints the data folder for the launcher, so that settings have one parser. */
public final class PrintDataFolder {
    private PrintDataFolder() {}

    /** Takes no arguments. */
    public static void main(String[] arguments) {
        try {
            System.out.println(LakeConfig.read(System.getenv()).data());
        } catch (ConfigException e) {
            System.err.println("lake: " + e.getMessage());
            System.exit(1);
        }
    }
}
