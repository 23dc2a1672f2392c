package datapunk.lake.embedding;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;

/**
 * A child process: embeds a text, prints the vector's length or the error, and ends when its input does. Arguments: the
 * data folder, and optionally a loopback port to connect to afterwards.
 */
public final class EmbedOnce {
    private EmbedOnce() {}

    /** See the class. */
    public static void main(String[] arguments) throws IOException {
        try (EmbeddingModel model = EmbeddingModels.open(Path.of(arguments[0]), "")) {
            model.embedQuery("place to sleep");
            System.out.println(model.embedDocument("hotel booking").length);
            System.in.readAllBytes();
        } catch (ModelException e) {
            System.out.println(e.getMessage());
        }
        if (arguments.length > 1) {
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[1]))) {
                System.out.println("connected");
            } catch (IOException e) {
                System.out.println("blocked");
            }
        }
    }
}
