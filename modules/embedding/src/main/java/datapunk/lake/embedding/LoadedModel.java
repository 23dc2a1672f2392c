package datapunk.lake.embedding;

import ai.onnxruntime.OrtEnvironment;
import ai.onnxruntime.OrtException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A model's tokenizer and graph in native memory. It must not be used during or after {@link #close}. */
record LoadedModel(Tokenizer tokenizer, Encoder encoder, String location) implements AutoCloseable {

    /** Throws {@link ModelException} if the runtime or a file cannot be loaded. */
    static LoadedModel load(Manifest manifest, ModelFiles files, Path dataFolder) {
        OrtEnvironment environment = NativeRuntime.start(dataFolder);
        Tokenizer tokenizer = loadTokenizer(manifest, files);
        String location = files.location(manifest.model().name());
        LoadedModel model;
        try (Arena arena = Arena.ofConfined()) {
            Encoder encoder = new Encoder(environment, files.read(manifest.model(), arena), manifest);
            model = new LoadedModel(tokenizer, encoder, location);
        } catch (OrtException e) {
            tokenizer.close();
            throw new ModelException("Cannot load " + location + " as an ONNX model: " + Messages.reason(e) + ".", e);
        } catch (ModelException e) {
            tokenizer.close();
            throw e;
        }
        if (files instanceof ModelFiles.Folder) {
            model.tryLongestText(manifest.maxTokens());
        }
        return model;
    }

    /** Finds a token limit that is too high at once, rather than at the first long text. */
    private void tryLongestText(int maxTokens) {
        try {
            embed("a ".repeat(maxTokens), false);
        } catch (ModelException e) {
            close();
            throw e;
        }
    }

    private static Tokenizer loadTokenizer(Manifest manifest, ModelFiles files) {
        byte[] json;
        try (Arena arena = Arena.ofConfined()) {
            ByteBuffer bytes = files.read(manifest.tokenizer(), arena);
            json = new byte[bytes.remaining()];
            bytes.get(json);
        }
        try {
            return new Tokenizer(new String(json, StandardCharsets.UTF_8), manifest.maxTokens());
        } catch (IllegalArgumentException e) {
            throw new ModelException(
                    "Cannot load " + files.location(manifest.tokenizer().name()) + " as a Hugging Face tokenizer: "
                            + Messages.reason(e) + ".",
                    e);
        }
    }

    float[] embed(String text, boolean condense) {
        try {
            return encoder.encode(tokenizer.encode(text, condense));
        } catch (OrtException | IllegalArgumentException e) {
            throw new ModelException(
                    "Cannot run " + location + ": " + Messages.reason(e)
                            + ". Check \"dimensions\" and \"max_tokens\" in the manifest, and that the tokenizer"
                            + " belongs to this model.",
                    e);
        }
    }

    @Override
    public void close() {
        tokenizer.close();
        try {
            encoder.close();
        } catch (OrtException e) {
            throw new ModelException("Cannot unload " + location + ": " + Messages.reason(e) + ".", e);
        }
    }
}
