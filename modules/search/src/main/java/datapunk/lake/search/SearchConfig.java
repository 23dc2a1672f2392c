package datapunk.lake.search;

import java.nio.file.Path;

/**
 * The settings of search.
 *
 * @param data the data folder
 * @param meaning whether this process computes embeddings and searches by meaning
 * @param model the name of a folder under data/models, or empty for the model that the administrator chose
 */
public record SearchConfig(Path data, boolean meaning, String model) {}
