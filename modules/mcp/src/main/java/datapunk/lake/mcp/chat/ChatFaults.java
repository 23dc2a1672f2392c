package datapunk.lake.mcp.chat;

import datapunk.lake.bus.Fault;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Says what went wrong with a model's server, and what to do. The servers agree on few codes, so the text counts too. */
public final class ChatFaults {
    /** The conversation does not fit. */
    public static final Fault CONTEXT_FULL = Fault.outside(
            "llm-context-full",
            "The model's context is smaller than the lake's setting. Give it at least 8192 tokens: with"
                    + " OLLAMA_CONTEXT_LENGTH for Ollama, with -c for llama.cpp, or when you load it in LM Studio.");

    static final Fault RATE_LIMITED =
            Fault.outside("llm-rate-limited", "The model's server is busy, or its quota is used up. Try again later.");
    static final Fault BROKEN_OFF = fail("The model's response broke off. Try again, and see the log of its server.");
    static final Fault TOO_LONG = fail("The model's response did not end. Try again, or choose another model.");
    static final Fault NOT_COMPATIBLE =
            fail("This is not an OpenAI-compatible server. Check the address, which usually ends in /v1.");

    private static final int MAX_QUOTE = 300;
    private static final Pattern CONTEXT = Pattern.compile("(?i)context[ _](length|size|window)|prompt is too long");
    private static final Pattern TOOLS = Pattern.compile("(?i)--jinja|tool-call-parser|support (tool|function)");

    private ChatFaults() {}

    /** Explains an error response. The status is 200 for an error within a stream. */
    static Fault classify(int status, String body) {
        if (status == 401 || status == 403) {
            // The message may repeat a part of the key.
            return Fault.outside(
                    "llm-key-refused", "The model's server has refused the key. The lake's owner must check it.");
        } else if (status == 429) {
            return quote(RATE_LIMITED, body);
        } else if (CONTEXT.matcher(body).find()) {
            return CONTEXT_FULL;
        } else if (TOOLS.matcher(body).find()) {
            return quote(
                    Fault.outside(
                            "llm-tools-unsupported",
                            "This model cannot call tools. Choose one that can, and start llama.cpp with --jinja."),
                    body);
        } else if (status == 404 || status == 405 || status / 100 == 3) {
            return quote(
                    Fault.outside(
                            "llm-unknown",
                            "The server knows no such model or path (" + status + "). Check the model's name, and the"
                                    + " address, which usually ends in /v1."),
                    body);
        }
        return quote(fail("The model's server has failed" + (status == 200 ? "." : " (" + status + ").")), body);
    }

    static Fault explain(String host, IOException error) {
        String detail = switch (error) {
            case UnknownHostException _ -> "The name " + host + " is unknown. Check the address.";
            case SSLException _ ->
                "The secure connection to " + host + " has failed. Check its certificate, and"
                        + " whether it expects http.";
            default -> "The lake cannot reach " + host + ". Check that the model's server is running, and the port.";
        };
        return Fault.outside("llm-unreachable", detail);
    }

    private static Fault fail(String detail) {
        return Fault.outside("llm-failed", detail);
    }

    /** Adds the server's own message, if it has one in JSON. */
    private static Fault quote(Fault fault, String body) {
        JsonObject json = CompletionReader.parseObject(body).orElseGet(JsonObject::new);
        Object error = json.getValue("error", json);
        if (!((error instanceof JsonObject nested ? nested.getValue("message") : error) instanceof String message)) {
            return fault;
        }
        String line = message.replaceAll("[\\p{C}\\s]+", " ").strip();
        String quoted = line.length() > MAX_QUOTE ? line.substring(0, MAX_QUOTE) + "…" : line;
        return new Fault(fault.category(), fault.code(), fault.detail() + " It says: " + quoted);
    }
}
