package release;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Adds what the web interface bundles, which Maven cannot see, to the CycloneDX SBOM of the Java libraries. */
final class CompleteSbom {
    private CompleteSbom() {}

    /** Takes Maven's SBOM and the web interface's licence list, and prints the complete SBOM. */
    public static void main(String[] args) throws IOException {
        JsonObject sbom = read(args[0]);
        JsonArray dependsOn = sbom.getJsonArray("dependencies").getJsonObject(0).getJsonArray("dependsOn");
        JsonArray works = read(args[1]).getJsonArray("works");
        for (int i = 0; i < works.size(); i++) {
            JsonObject component = component(works.getJsonObject(i));
            sbom.getJsonArray("components").add(component);
            dependsOn.add(component.getString("bom-ref"));
        }
        System.out.writeBytes(sbom.toBuffer().getBytes());
        System.out.println();
    }

    /** A work without a version is a data set; all others are npm packages. */
    private static JsonObject component(JsonObject work) {
        String name = work.getString("name");
        String version = work.getString("version");
        var licence = JsonObject.of("license", JsonObject.of("id", work.getString("licence")));
        var component = JsonObject.of("name", name, "licenses", JsonArray.of(licence));
        if (version.isEmpty()) {
            return component.put("type", "data").put("bom-ref", name);
        }
        String purl = "pkg:npm/" + name.replace("@", "%40") + "@" + version;
        return component.put("type", "library").put("version", version).put("purl", purl).put("bom-ref", purl);
    }

    private static JsonObject read(String file) throws IOException {
        return new JsonObject(Buffer.buffer(Files.readAllBytes(Path.of(file))));
    }
}
