package datapunk.lake.search;

import datapunk.lake.embedding.ModelHub;
import datapunk.lake.embedding.ModelStore;
import datapunk.lake.embedding.PublishedModel;
import java.nio.file.Path;
import java.util.Map;

/**
 * The settings of search.
 *
 * @param data the data folder
 * @param meaning whether this process computes embeddings and searches by meaning
 * @param model the name of a folder under data/models, or empty for the model that the administrator chose
 * @param hub where the published model is downloaded
 */
public record SearchConfig(Path data, boolean meaning, String model, PublishedModel published, ModelHub hub) {
    /** With the multilingual model, and the hub that these environment variables describe. */
    public SearchConfig(Path data, boolean meaning, String model, Map<String, String> environment) {
        this(data, meaning, model, PublishedModel.MULTILINGUAL, new ModelHub(environment));
    }

    /** Returns the models of the data folder. */
    public ModelStore openStore() {
        return new ModelStore(data, published);
    }
}
