package datapunk.lake.acceptance.payments;

import static datapunk.lake.acceptance.support.MemberLake.json;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.MemberLake;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends requests about payments with a token or a key. */
public record PaymentAccount(LakeUnderTest lake, String secret) {
    /** Two equal payments, a formula, and an amount that a double would round. No entry has a time. */
    static final String BANK = """
            Booking date,IBAN,Counterparty,Purpose,Amount,Currency
            2024-03-28,DE89370400440532013000,Harbour Books,Salary,2100.00,EUR
            2024-03-31,DE89370400440532013000,=cmd|calc,Gym (50% off),-0.10,EUR
            2024-04-01,DE89370400440532013000,BAECKEREI KRUSTE,Rolls,-3.20,EUR
            2024-04-01,DE89370400440532013000,BAECKEREI KRUSTE,Rolls,-3.20,EUR
            2024-04-02,DE89370400440532013000,Hausverwaltung Müller,Rent,-1234.56,EUR
            2024-04-05,DE89370400440532013000,Lottery,Prize,90071992547409.93,EUR
            """;

    /** The first is paid in March and booked in April. */
    static final String REVOLUT = """
            Type,Product,Started Date,Completed Date,Description,Amount,Fee,Currency,State,Balance
            CARD_PAYMENT,Current,2024-03-30 12:31:00,2024-04-03 09:02:41,Café Roma,-7.40,0.00,CHF,COMPLETED,92.60
            CARD_PAYMENT,Current,2024-04-07 10:12:00,,Museo Civico,-12.00,0.00,CHF,PENDING,
            """;

    /** Writes both statements into a new folder in this one. */
    static Path writeStatements(Path parent) throws IOException {
        Path folder = Files.createDirectories(parent.resolve("statements"));
        Files.writeString(folder.resolve("bank.csv"), BANK);
        Files.writeString(folder.resolve("revolut.csv"), REVOLUT);
        return folder;
    }

    /** Joins some fields of each object in an array. */
    public static List<String> list(JsonObject json, String array, String... fields) {
        return json.getJsonArray(array).stream()
                .map(row -> Stream.of(fields).map(((JsonObject) row)::getString).collect(Collectors.joining(" ")))
                .toList();
    }

    /** Sends a request. Single quotes in its body become double ones. */
    public HttpResponse<String> send(String method, String path, String body) {
        return new MemberLake(lake).send(secret, method, path, body.replace('\'', '"'));
    }

    /** Reads a route that must answer with 200. */
    public JsonObject get(String path) {
        return json(200, send("GET", path, ""));
    }

    /** Returns the same account with a new key for these kinds of data. */
    public PaymentAccount createKey(List<String> kinds) {
        String body = JsonObject.of("name", "Assistant " + UUID.randomUUID(), "kinds", kinds)
                .encode();
        return new PaymentAccount(
                lake, json(201, send("POST", "/api/keys", body)).getString("key"));
    }

    /** Calls an MCP tool, and returns its whole result. */
    public JsonObject callTool(String name, String arguments) {
        String message = "{'jsonrpc':'2.0','id':1,'method':'tools/call','params':{'name':'%s','arguments':%s}}"
                .formatted(name, arguments);
        return json(200, send("POST", "/mcp", message)).getJsonObject("result");
    }
}
