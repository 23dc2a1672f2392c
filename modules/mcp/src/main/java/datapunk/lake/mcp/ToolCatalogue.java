package datapunk.lake.mcp;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.mcp.tool.Arguments;
import datapunk.lake.mcp.tool.LakeView;
import datapunk.lake.mcp.tool.Tool;
import io.modelcontextprotocol.common.McpTransportContext;
import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.server.McpStatelessServerFeatures.AsyncToolSpecification;
import io.modelcontextprotocol.spec.McpSchema;
import io.modelcontextprotocol.spec.McpSchema.CallToolResult;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import reactor.core.publisher.Mono;

/** Offers the lake's tools to the SDK. A fault becomes an error result, which the model can read and act on. */
final class ToolCatalogue {
    private static final Logger LOG = Logger.getLogger(ToolCatalogue.class.getName());
    private static final String VIEW = "view";

    private final McpJsonMapper json;
    private final List<Tool> tools;

    ToolCatalogue(McpJsonMapper json, List<Tool> tools) {
        this.tools = tools;
        this.json = json;
    }

    static McpTransportContext context(LakeView view) {
        return McpTransportContext.create(Map.of(VIEW, view));
    }

    private static LakeView view(McpTransportContext context) {
        return (LakeView) Objects.requireNonNull(context.get(VIEW));
    }

    List<AsyncToolSpecification> specifications() {
        return tools.stream().map(this::specification).toList();
    }

    boolean isListed(McpTransportContext context, String name) {
        return tools.stream().anyMatch(tool -> tool.name().equals(name) && tool.isUsable(view(context)));
    }

    private AsyncToolSpecification specification(Tool tool) {
        McpSchema.Tool definition = McpSchema.Tool.builder(
                        tool.name(), json, tool.input().encode())
                .title(tool.title())
                .description(tool.description())
                .annotations(McpSchema.ToolAnnotations.builder()
                        .readOnlyHint(true)
                        .destructiveHint(false)
                        .idempotentHint(true)
                        .openWorldHint(false)
                        .build())
                .build();
        return new AsyncToolSpecification(
                definition,
                (context, request) -> Mono.fromCallable(() -> call(tool, view(context), request))
                        .onErrorResume(error -> Mono.just(failure(tool, error))));
    }

    private CallToolResult call(Tool tool, LakeView view, McpSchema.CallToolRequest request) {
        var arguments = new Arguments(Objects.requireNonNullElse(request.arguments(), Map.of()));
        String result = tool.call(view, arguments).encode();
        return CallToolResult.builder()
                .addTextContent(result)
                .structuredContent(json, result)
                .isError(false)
                .build();
    }

    private static CallToolResult failure(Tool tool, Throwable error) {
        String message = "Internal server error. See the server log for details.";
        if (error instanceof FaultException known) {
            message = known.fault().detail();
        } else {
            LOG.log(Level.SEVERE, error, () -> "event=mcp-tool-failed tool=" + tool.name());
        }
        boolean isRefused =
                error instanceof FaultException known && known.fault().category() == Fault.Category.USER;
        return CallToolResult.builder()
                .addTextContent(message)
                .isError(true)
                .meta(Map.of("lake/refused", isRefused))
                .build();
    }
}
