package datapunk.lake.app.output;

import datapunk.lake.bus.store.InputState;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Says which files and folders of an import can be deleted, and which the lake still needs. */
final class InputLines {
    private static final int NAMES = 20;

    private InputLines() {}

    /** One paragraph for each state, once the import has ended. */
    static List<String> describe(JsonObject ledger) {
        if (!Set.of("done", "failed", "cancelled").contains(ledger.getString("status"))) {
            return List.of();
        }
        Map<InputState, List<String>> paths = new EnumMap<>(InputState.class);
        for (Object input : ledger.getJsonArray("inputs", JsonArray.of())) {
            if (input instanceof JsonObject one) {
                paths.computeIfAbsent(InputState.of(one.getString("state")), _ -> new ArrayList<>())
                        .add(one.getString("path"));
            }
        }
        return paths.entrySet().stream()
                .map(same -> describe(same.getKey(), same.getValue()))
                .toList();
    }

    private static String describe(InputState state, List<String> paths) {
        String names = paths.stream()
                        .limit(NAMES)
                        .map(path -> path.substring(path.lastIndexOf('/') + 1))
                        .collect(Collectors.joining(", "))
                + (paths.size() > NAMES ? " and " + TextFormat.number(paths.size() - NAMES) + " more" : "");
        boolean isOne = paths.size() == 1;
        String needed = names + (isOne ? " is" : " are") + " still needed";
        String them = isOne ? "it" : "them";
        return switch (state) {
            case KEPT ->
                "The lake has its own copy of " + names + ". You can now delete the download" + (isOne ? "." : "s.");
            case COPYING -> needed + " until the lake has copied " + them + ".";
            case DECLINED -> needed + ", because you chose to keep no copy.";
            case NO_SPACE ->
                needed + ", because the disk or the quota has no room for a copy. The lake copies " + them
                        + " once there is room.";
            case MISSING -> "The lake could not find or read " + names + " to make a copy. Import " + them + " again.";
            case CHANGED ->
                names + " changed after the import, so the lake has no copy. Import " + them + " again to keep one.";
            case FOLDER ->
                (isOne ? "The folder " : "The folders ") + needed + ", because folders are not copied. Backups include "
                        + (isOne ? "its" : "their")
                        + " photos, videos, emails and the documents that the lake can open, but no other files.";
        };
    }
}
