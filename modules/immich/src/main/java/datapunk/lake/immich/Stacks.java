package datapunk.lake.immich;

import datapunk.lake.formats.immich.ImmichReader;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The stacks of a server. Each is shown as its primary asset, which covers the others. */
final class Stacks {
    private final Map<String, List<String>> byPrimary = new TreeMap<>();
    private final Set<String> covered = new HashSet<>();

    /** Adds a {@code StackResponseDto}; false if it is none. A trashed or locked primary asset covers nothing. */
    boolean add(JsonObject stack) {
        if (!(stack.getValue("primaryAssetId") instanceof String primary
                && stack.getValue("assets") instanceof JsonArray assets)) {
            return false;
        }
        List<String> ids = assets.stream()
                .filter(asset -> asset instanceof JsonObject object && !AssetSummary.isRemoved(object))
                .map(asset -> String.valueOf(((JsonObject) asset).getValue("id")))
                .sorted()
                .toList();
        if (ids.contains(primary)) {
            List<String> others = ids.stream().filter(id -> !id.equals(primary)).toList();
            byPrimary.put(primary, others);
            covered.addAll(others);
        }
        return true;
    }

    boolean isCovered(String asset) {
        return covered.contains(asset);
    }

    /** The IDs of the items that the assets under this one would be. */
    List<String> itemsUnder(String asset) {
        return byPrimary.getOrDefault(asset, List.of()).stream()
                .map(id -> ImmichReader.itemId(id).toString())
                .toList();
    }

    /** Changes whenever a stack does. */
    String hash() {
        return new Sha256().add(byPrimary.toString()).hex();
    }
}
