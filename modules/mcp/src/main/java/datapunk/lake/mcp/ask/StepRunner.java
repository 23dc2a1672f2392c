package datapunk.lake.mcp.ask;

import datapunk.lake.bus.Fault;
import datapunk.lake.mcp.chat.Completion.ToolCall;
import datapunk.lake.mcp.prose.CheckedProse;
import datapunk.lake.mcp.prose.ReturnedFacts;
import datapunk.lake.mcp.tool.AnswerTool;
import datapunk.lake.mcp.tool.ShortTool;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs the tool calls of one question as steps that the user sees, and remembers what they have returned. */
final class StepRunner {
    /** The most calls for a question. Those that fail count too. */
    static final int MAX_CALLS = 8;

    private final ToolRunner runner;
    private final List<ShortTool> tools;
    private final ZoneId zone;
    private final AskListener listener;
    private final ResultReferences references = new ResultReferences();
    private final ReturnedFacts facts = new ReturnedFacts();
    private final JsonArray steps = new JsonArray();

    StepRunner(ToolRunner runner, ZoneId zone, AskListener listener) {
        this.runner = runner;
        this.tools = runner.listTools();
        this.zone = zone;
        this.listener = listener;
    }

    List<JsonObject> listDefinitions() {
        return tools.stream().map(ShortTool::definition).toList();
    }

    /** Returns the finished steps; see {@code AskStep} in the API reference. */
    JsonArray listSteps() {
        return steps;
    }

    /** Writes the instructions. The model may repeat their dates. */
    String writeInstructions() {
        listener.onToolCall("get_statistics");
        JsonObject statistics = runner.call("get_statistics", JsonObject.of("periods", true, "limit", 1));
        if (statistics.getValue(ToolRunner.ERROR) instanceof String problem) {
            throw new Fault(Fault.Category.CAPACITY, "ask-busy", problem).exception();
        }
        LocalDate today = LocalDate.now(zone);
        facts.add(JsonObject.of("today", today.toString(), "periods", statistics.getValue("periods")));
        return Instructions.write(today, zone, statistics);
    }

    CheckedProse check(String prose) {
        return new CheckedProse(prose, facts, references::find);
    }

    /** Runs a call. A mistake of the model becomes an error that it can read and correct. */
    Transcript.Exchange run(ToolCall call, int maxTokens) {
        if (steps.size() == MAX_CALLS) {
            return new Transcript.Exchange(call, ToolRunner.createError("Too many calls."), 0);
        }
        Optional<ShortTool> tool =
                tools.stream().filter(known -> known.name().equals(call.name())).findFirst();
        JsonObject arguments = references.restore(call.arguments().orElseGet(JsonObject::new));
        String name = tool.map(ShortTool::name).orElse("unknown");
        listener.onToolCall(name);
        JsonObject step = JsonObject.of("number", steps.size() + 1, "tool", name, "arguments", arguments);
        listener.onEvent(JsonObject.of("type", "step", "step", step.copy().put("state", "running")));

        JsonObject result = tool.isEmpty() ? refuseUnknown(call) : callTool(tool.get(), call, arguments);
        int offset = arguments.getValue("offset") instanceof Integer given ? given : 0;
        if (result.getValue(ToolRunner.ERROR) instanceof String problem) {
            step.put("state", "failed").put("error", problem);
        } else {
            step.put("state", "done");
            if (name.equals(AnswerTool.NAME)) {
                step.mergeIn(result);
            }
            result = ResultFitter.fit(references.shorten(name, result), offset, maxTokens);
            references.markShown(result);
            facts.add(result);
            if (result.containsKey(ResultFitter.SHORTENED)) {
                step.put(ResultFitter.SHORTENED, true);
            }
        }
        steps.add(step);
        listener.onEvent(JsonObject.of("type", "step", "step", step));
        return new Transcript.Exchange(call, result, offset);
    }

    private JsonObject callTool(ShortTool tool, ToolCall call, JsonObject arguments) {
        if (call.arguments().isEmpty()) {
            return ToolRunner.createError("The arguments must be one short JSON object. Call the tool again.");
        }
        JsonObject defaults = tool.needsZone() ? JsonObject.of("zone", zone.getId()) : new JsonObject();
        return runner.call(tool.name(), defaults.mergeIn(arguments));
    }

    private JsonObject refuseUnknown(ToolCall call) {
        String names = tools.stream().map(ShortTool::name).collect(Collectors.joining(", "));
        return ToolRunner.createError("You have no tool " + call.name() + ". Your tools are: " + names + ".");
    }
}
