package datapunk.lake.connections;

import datapunk.lake.objects.originals.FileStores;
import java.nio.file.Path;

/**
 * The configuration of the module.
 *
 * @param keyFile the random hex digits from which the key for secrets is derived; created when it is first needed
 * @param quota the bytes of originals that each member may keep, or 0 for no limit
 */
public record ConnectionsConfig(String databaseUrl, FileStores files, Path keyFile, long quota) {}
