package datapunk.lake.embedding;

import datapunk.lake.model.program.CommandName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Opens the bundled model, or one that the user has put into the data folder. */
public final class EmbeddingModels {
    /**
     * A system property that replaces the detected platform whenever a model is loaded. Tests set it to an unsupported
     * one, such as {@code linux-riscv64}, to make the native runtime unavailable.
     */
    public static final String PLATFORM_PROPERTY = "datapunk.embedding.platform";

    static final String BUNDLED_NAME = "all-MiniLM-L6-v2";
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}._ -]{0,99}");

    private EmbeddingModels() {}

    /**
     * Reads a model's manifest. No native code runs and nothing is written until the first text is embedded.
     *
     * @param name a folder in {@code <dataFolder>/models}, or empty for the bundled model
     * @throws ModelException if the folder, its manifest or a file that the manifest names is missing or invalid
     */
    public static EmbeddingModel open(Path dataFolder, String name) {
        return new ModelStore(dataFolder, PublishedModel.MULTILINGUAL).open(name);
    }

    static EmbeddingModel openByManifest(Path dataFolder, String name) {
        ModelFiles files = name.isEmpty() ? new ModelFiles.Bundled() : folder(dataFolder.resolve("models"), name);
        Manifest manifest = ManifestReader.read(files);
        files.require(manifest.model().name());
        files.require(manifest.tokenizer().name());
        return new OnnxModel(name.isEmpty() ? BUNDLED_NAME : name, manifest, files, dataFolder);
    }

    private static ModelFiles folder(Path models, String name) {
        if (!NAME.matcher(name).matches()) {
            throw new ModelException(
                    "Invalid model name " + Messages.quote(name) + ". Use the name of a folder in " + models
                            + ", with letters, digits, dots, hyphens and underscores.",
                    null);
        }
        List<String> available = folderNames(models);
        if (!available.contains(name)) {
            String choices = available.isEmpty()
                    ? "Add its folder there"
                    : "Choose one of "
                            + String.join(
                                    ", ",
                                    available.stream().map(Messages::quote).toList());
            throw new ModelException(
                    "There is no model " + Messages.quote(name) + " in " + models + ". " + choices
                            + ". For the bundled model, leave lake.search.model empty and run: "
                            + CommandName.withoutDirectories() + " models use bundled",
                    null);
        }
        return new ModelFiles.Folder(models.resolve(name));
    }

    static List<String> folderNames(Path models) {
        if (!Files.isDirectory(models)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(models)) {
            return entries.filter(Files::isDirectory)
                    .map(entry -> entry.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new ModelException("Cannot read " + models + ": " + Messages.reason(e) + ".", e);
        }
    }
}
