package datapunk.lake.mcp.tool;

import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * A read-only tool.
 *
 * @param description for the model
 * @param needs the kinds of data of which the caller must be allowed at least one
 * @param handler computes the result; may block, and throws a fault for the model to read
 */
public record Tool(
        String name,
        String title,
        String description,
        Set<KindGroup> needs,
        InputSchema input,
        BiFunction<LakeView, Arguments, JsonObject> handler) {

    /** For a tool that any key may use. */
    static final Set<KindGroup> ANY_KIND = Set.of(KindGroup.values());

    /** Whether the caller may read any of the tool's data. */
    public boolean isUsable(LakeView view) {
        return !Collections.disjoint(needs, view.allowed());
    }

    /** Runs the tool, if the caller may use it. */
    public JsonObject call(LakeView view, Arguments arguments) {
        if (!isUsable(view)) {
            throw view.forbidden("the data of " + name);
        }
        return handler.apply(view, arguments);
    }
}
