package datapunk.lake.mcp.chat;

import static datapunk.lake.testkit.ScriptedModel.createDelta;
import static datapunk.lake.testkit.ScriptedModel.createEnd;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.connections.LlmApi.LlmServer;
import datapunk.lake.bus.connections.LlmApi.Location;
import datapunk.lake.testkit.ScriptedModel;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms of responses follow OpenAI's specification, and the sources of Ollama and llama.cpp. */
class ChatClientTest {
    private static final String KEY = "sk-secret";

    private final ScriptedModel model = new ScriptedModel();
    private final RequestScope scope = new RequestScope();
    private final List<Integer> waits = new ArrayList<>();
    private Runnable onProgress = () -> {};

    private final ChatClient client = new ChatClient(
            new LlmServer(URI.create(model.url()), "m", Location.MACHINE, 8192, KEY), scope, new ChatClient.Listener() {
                @Override
                public void onText(String text) {
                    onProgress.run();
                }

                @Override
                public void onWaiting(int seconds) {
                    waits.add(seconds);
                    onProgress.run();
                }
            });

    @AfterEach
    void stop() {
        client.close();
        model.close();
    }

    private Completion complete() {
        return client.complete(List.of(Completion.createMessage("user", "Hello")), List.of(), 100);
    }

    private Fault fail() {
        return assertThrows(FaultException.class, this::complete).fault();
    }

    /** Streams pieces of calls, which are JSON with single quotes and with ^ for an escaped quote. */
    private List<String> readCalls(String... pieces) {
        var events = new StringBuilder();
        for (String piece : pieces) {
            events.append(
                    createDelta("{\"tool_calls\":[" + piece.replace('\'', '"').replace("^", "\\\"") + "]}"));
        }
        model.queue(_ -> ScriptedModel.stream(events + createEnd("tool_calls")));
        return complete().calls().stream()
                .map(call -> call.id() + " " + call.name() + " "
                        + call.arguments().map(JsonObject::encode).orElse("invalid"))
                .toList();
    }

    @Test
    void parallelCallsAreAssembledFromInterleavedPieces() {
        assertEquals(
                List.of("a search {\"query\":\"ü\"}", "b get_day {}"),
                readCalls(
                        "{'index':0,'id':'a','function':{'name':'search','arguments':'{^que'}}",
                        "{'index':1,'id':'b','function':{'name':'get_day','arguments':''}}",
                        "{'index':0,'id':null,'function':{'name':null,'arguments':'ry^:^ü^}'}}"));
    }

    @Test
    void wholeCallsAreKeptApartWhateverTheirIndexAndId() {
        assertEquals(
                List.of("a one {}", "b two {\"x\":1}"),
                readCalls(
                        "{'index':0,'id':'a','function':{'name':'one','arguments':'{}'}}",
                        "{'index':0,'id':'b','function':{'name':'two','arguments':{'x':1}}}"));
        assertEquals(
                List.of("call00001 one {}", "call00002 unknown invalid", "call00003 three invalid"),
                readCalls(
                        "{'id':'a','function':{'name':'one'}}",
                        "{'function':{'name':'<two>','arguments':'[1]'}}",
                        "{'function':{'name':'three','arguments':'{^x^:'}}"));
    }

    @Test
    void aStreamMayHaveCommentsReasoningAndUsage() {
        String events =
                ": ping\n\n" + createDelta("{\"reasoning_content\":\"Hm.\"}") + createDelta("{\"content\":\"Grüß 🍜\"}")
                        + "data:{\"choices\":[{\"delta\":{},\"finish_reason\":\"length\"}],\"usage\":null}\n\n"
                        + "data: {\"choices\":[],\ndata: \"usage\":{\"prompt_tokens\":12,\"completion_tokens\":3}}";
        model.queue(_ -> ScriptedModel.stream(events.replace("\n", "\r\n")));
        assertEquals(new Completion("Grüß 🍜", List.of(), true, 12, 3), complete());
    }

    @Test
    void aServerNeedNotStream() {
        model.fail(200, "{\"choices\":[{\"message\":{\"content\":\"Hello\"},\"finish_reason\":\"stop\"}]}");
        assertEquals("Hello", complete().text());
    }

    @Test
    void aStreamThatBreaksOffOrHasAnErrorIsNoReply() {
        model.queue(_ -> ScriptedModel.stream(createDelta("{\"content\":\"You ran 4\"}")));
        assertEquals(ChatFaults.BROKEN_OFF, fail());
        model.queue(_ -> ScriptedModel.stream("data: {\"error\":{\"message\":\"No memory for " + KEY + "\"}}\n\n"));
        assertTrue(fail().detail().endsWith("It says: No memory for …"));
        model.queue(_ ->
                ScriptedModel.stream("error: {\"message\":\"the request exceeds the available context size\"}\n\n"));
        assertEquals(ChatFaults.CONTEXT_FULL, fail());
    }

    @Test
    void anEndlessResponseIsEnded() {
        for (String piece : List.of(createDelta("{\"content\":\"" + "a ".repeat(500) + "\"}"), "x".repeat(10_000))) {
            model.queue(_ -> exchange -> {
                ScriptedModel.stream("").send(exchange);
                while (true) {
                    exchange.getResponseBody().write(piece.getBytes(StandardCharsets.UTF_8));
                }
            });
        }
        assertTrue(complete().isCutOff());
        assertEquals(ChatFaults.TOO_LONG, fail());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | {"error":{"code":"context_length_exceeded","message":"Too long."}} | llm-context-full
            400 | {"error":{"type":"exceed_context_size_error"}} | llm-context-full
            400 | {"error":{"message":"the prompt is longer than the context length"}} | llm-context-full
            400 | {"error":{"message":"gemma:2b does not support tools"}} | llm-tools-unsupported
            500 | {"error":{"message":"tools param requires --jinja flag"}} | llm-tools-unsupported
            404 | {"error":{"message":"model not found, try pulling it first"}} | llm-unknown
            307 | Moved | llm-unknown
            401 | {"error":{"message":"Incorrect key sk-sec***"}} | llm-key-refused
            429 | {"error":{"code":"insufficient_quota"}} | llm-rate-limited
            500 | {"error":"sk-secret"} | llm-failed
            200 | <html>A page</html> | llm-failed
            200 | {"status":"ok"} | llm-failed
            """)
    void anErrorIsExplainedWithoutTheKeyAndNotRepeated(int status, String body, String code) {
        model.fail(status, body);
        Fault fault = fail();
        assertEquals(code, fault.code());
        assertFalse(fault.detail().contains("sk-"), fault::detail);
        assertEquals(1, model.requests().size());
    }

    @Test
    void aBusyServerIsAskedThreeTimes() {
        model.fail(429, "{}");
        model.fail(503, "{}");
        model.say("Hello");
        assertEquals("Hello", complete().text());
        model.answerWith(_ -> ScriptedModel.error(429, "{}"));
        assertEquals("llm-rate-limited", fail().code());
        assertEquals(List.of(6, 4), List.of(model.requests().size(), waits.size()));
    }

    private void refuseFor(String seconds) {
        model.queue(_ -> exchange -> {
            exchange.getResponseHeaders().set("Retry-After", seconds);
            ScriptedModel.error(429, "{}").send(exchange);
        });
    }

    @Test
    void aLongWaitIsRefusedAndAShortOneCanBeCancelled() {
        refuseFor("3600");
        assertEquals("llm-rate-limited", fail().code());
        refuseFor("30");
        onProgress = scope::close;
        assertEquals(RequestScope.CANCELLED, fail());
        assertEquals(List.of(30), waits);
        assertEquals(2, model.requests().size());
    }

    @Test
    void cancellingClosesTheConnection() {
        ScriptedModel.Pause pause = model.sayAndPause("Half ", "a sentence.");
        onProgress = scope::close;
        assertEquals(RequestScope.CANCELLED, fail());
        pause.awaitDisconnect();
    }

    @Test
    void aRefusedParameterIsReplacedOrLeftOut() {
        model.fail(400, "{\"error\":{\"message\":\"Use 'max_completion_tokens' instead.\"}}");
        model.fail(422, "{\"detail\":[{\"loc\":[\"body\",\"stream_options\"]}]}");
        model.say("Hello");
        complete();
        JsonObject sent = new JsonObject(model.requests().getLast());
        assertEquals(List.of("model", "stream", "max_completion_tokens", "messages"), List.copyOf(sent.fieldNames()));
    }
}
