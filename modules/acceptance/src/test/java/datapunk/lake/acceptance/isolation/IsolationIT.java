package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import datapunk.lake.acceptance.isolation.Case.Impersonal;
import datapunk.lake.acceptance.isolation.Case.Read;
import datapunk.lake.acceptance.isolation.Case.Write;
import datapunk.lake.acceptance.support.ServerAtNoon;
import datapunk.lake.bus.search.HistoryQuery.Subject;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * No request reveals or changes the data of another account, whether a member or the administrator sends it. The tests
 * share one lake, so those that expect exact counts come first, and those that destroy data come last.
 */
@TestMethodOrder(OrderAnnotation.class)
@ExtendWith(ServerAtNoon.class)
@Tag("integrity")
@Tag("smoke")
class IsolationIT {
    private static final ByteArrayOutputStream LOGGED = new ByteArrayOutputStream();
    private static final StreamHandler LOG_COPY = new StreamHandler(LOGGED, new SimpleFormatter());

    private static Household household;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException, SQLException {
        Logger.getLogger("").addHandler(LOG_COPY);
        household = new Household(folder);
    }

    @AfterAll
    static void stop() throws SQLException {
        Logger.getLogger("").removeHandler(LOG_COPY);
        household.close();
    }

    private static String name(Case one) {
        return (one.request().line() + " " + one.request().body()).strip();
    }

    @TestFactory
    @Order(1)
    Stream<DynamicTest> aReadShowsItsMarkerOnlyToTheMemberWhoseDataItIs() {
        return Case.of(Read.class)
                .map(read -> dynamicTest(name(read), () -> {
                    checkRead(read);
                    if (Operation.of(read.request()).access().equals("key")
                            && read.request().credential().equals("token")) {
                        checkRead(new Read(read.request().using("apiKey"), read.marker()));
                    }
                }));
    }

    private static Reply readOwn(Account holder, Read read) {
        Reply own = household.send(holder, read.request().about(holder)).succeeded();
        String marker = holder.fill(read.marker());
        assertTrue(own.text().contains(marker), () -> marker + " is missing: " + own);
        return own;
    }

    /** The others ask after the holder, so that its response is in the caches, and once more with its ETag. */
    private static void checkRead(Read read) {
        Account holder = household.anna;
        Request request = read.request().about(holder);
        String marker = holder.fill(read.marker());
        Reply own = readOwn(holder, read);
        var requests = new ArrayList<>(List.of(request));
        own.header("ETag").ifPresent(tag -> requests.add(request.withHeader("If-None-Match", tag)));
        for (Account other : household.othersThan(holder)) {
            for (Request same : requests) {
                Reply reply = household.send(other, same);
                assertNotEquals(304, reply.status(), () -> other + " has the ETag of " + holder + ": " + reply);
                assertNotEquals(401, reply.status(), () -> other + " is not signed in: " + reply);
                assertFalse(reply.text().contains(marker), () -> marker + " is revealed to " + other + ": " + reply);
            }
        }
        readOwn(household.ben, read);
    }

    @TestFactory
    @Order(2)
    Stream<DynamicTest> anOperationWithoutAccountDataShowsNone() {
        return Case.of(Impersonal.class)
                .map(one -> dynamicTest(name(one), () -> {
                    for (Account sender : household.members()) {
                        Reply reply = sender.send(one.request().about(sender));
                        assertEquals(one.status(), reply.status(), reply::toString);
                        household.assertNoSecrets(household.administrator, reply.text(), one.reason() + " " + reply);
                    }
                }));
    }

    @TestFactory
    @Order(3)
    Stream<DynamicTest> anAnswerAboutAnySubjectComesOnlyFromWhatTheCallerMayRead() {
        var check = new SubjectCheck(household, household.anna);
        return Stream.of(Subject.values()).map(subject -> dynamicTest(subject.name(), () -> check.run(subject)));
    }

    @Test
    @Order(3)
    void everyMcpToolHasACase() {
        Reply list = household.anna.send(ToolCases.message("tools/list", "{}").about(household.anna));
        assertEquals(
                list.json().getJsonObject("result").getJsonArray("tools").stream()
                        .map(tool -> ((JsonObject) tool).getString("name"))
                        .collect(Collectors.toSet()),
                ToolCases.ALL.keySet(),
                "Each tool needs a line with its arguments and a marker in ToolCases.");
    }

    @Test
    @Order(4)
    void aMediaLinkCannotBeRewrittenForAnotherAccount() {
        ByteBuffer link = ByteBuffer.wrap(Base64.getUrlDecoder().decode(household.ben.get("photoLink")));
        assertEquals(household.ben.number, link.getInt(0));
        link.putInt(0, household.anna.number);
        household.ben.put("rewritten", Base64.getUrlEncoder().withoutPadding().encodeToString(link.array()));
        for (Account holder : household.members()) {
            Request request = Request.of("GET /api/media/{photo}/original?link={credential}")
                    .using("rewritten");
            assertEquals(
                    403, household.send(household.ben, request.about(holder)).status());
        }
    }

    @Test
    @Order(4)
    void theTokenOfAShareLinkOpensNothingElseAndNoOtherDay() {
        new VisitorCheck(household, household.anna).run();
    }

    /** Only the administrator may name a file by its hash. */
    @Test
    @Order(4)
    void theHashOfAFileDoesNotTellWhetherAMemberHasIt() {
        Request request = Request.of("HEAD /api/uploads/{archiveHash}").about(household.anna);
        assertEquals(404, household.ben.send(request).status());
        assertEquals(Optional.of("0"), household.administrator.send(request).header("Upload-Offset"));
    }

    @TestFactory
    @Order(5)
    Stream<DynamicTest> aMemberIsRefusedTheOperationsOfTheAdministrator() {
        List<WriteCheck> witnesses = Stream.of(household.administrator, household.anna, household.ben)
                .map(account -> new WriteCheck(household, account))
                .toList();
        Map<String, String> accounts = household.storage.accounts();
        return Operation.ALL.stream()
                .filter(Operation::isRestricted)
                .map(operation -> dynamicTest(operation.name(), () -> {
                    // As a path parameter, the number of the other member is the most telling ID.
                    String line = operation.name().replaceAll("\\{\\w+}", "{number}");
                    String body = line.startsWith("GET") ? "" : "{'paths':['{folderPath}']}";
                    Reply reply =
                            household.send(household.ben, Request.of(line, body).about(household.anna));
                    // The routes between shards accept only a shard's key, so a token does not even authenticate.
                    assertEquals(operation.access().equals("shard") ? 401 : 403, reply.status(), reply::toString);
                    witnesses.forEach(witness -> witness.assertUnchanged(line));
                    assertEquals(accounts, household.storage.accounts());
                }));
    }

    /** It comes after the tests with exact counts, and before those that send points. */
    @Test
    @Order(6)
    void aFencedMemberCanReadEverythingAndChangeNothing() {
        LOG_COPY.flush();
        int logged = LOGGED.size();
        new FenceCheck(household, household.anna, read -> readOwn(household.anna, read)).run();
        LOG_COPY.flush();
        String log = new String(LOGGED.toByteArray(), logged, LOGGED.size() - logged, StandardCharsets.UTF_8);
        assertFalse(log.contains("SEVERE") || log.contains("fenced") || log.contains("moving"), log);
    }

    @Test
    @Order(7)
    void eventsReachOnlyTheSubscriptionsAndWebhooksOfTheirAccount() {
        try (var check = new StreamCheck(household)) {
            check.run();
        }
    }

    @Test
    @Order(8)
    void mqttMessagesStayWithinTheirAccount() {
        try (var check = new MqttCheck(household)) {
            check.run();
        }
    }

    /** These come first, while the IDs that they name still exist. */
    @TestFactory
    @Order(9)
    Stream<DynamicTest> theWritesOfOthersChangeNothingOfAMember() {
        return writes(household.anna, household.othersThan(household.anna));
    }

    @TestFactory
    @Order(10)
    Stream<DynamicTest> theSameWritesSucceedForThatMemberAndChangeNothingOfTheOther() {
        return writes(household.ben, List.of(household.anna));
    }

    private static Stream<DynamicTest> writes(Account witness, List<Account> senders) {
        var check = new WriteCheck(household, witness);
        return Stream.concat(
                Case.of(Write.class)
                        .map(write -> dynamicTest(
                                name(write),
                                () -> senders.forEach(sender -> check.send(sender, write, household.anna)))),
                Stream.of(dynamicTest("their background work", () -> {
                    senders.forEach(household::settle);
                    check.assertUnchanged("The background work of others");
                })));
    }

    @Test
    @Order(11)
    void theOperationsOfTheAdministratorAndTheLogShowNoContentOfMembers() {
        Account administrator = household.administrator;
        // Only the latest requests have a trace.
        household.anna.own("GET /api/search?q={word}");
        household.anna.own("GET /api/nearest?lon={lon}&lat={lat}");
        administrator.own("POST /api/alerts/check");
        var lines = new ArrayList<String>();
        Operation.ALL.stream()
                .filter(operation ->
                        operation.access().equals("owner") && operation.name().matches("GET [^{]*"))
                .forEach(operation -> lines.add(operation.name().replace("/why", "/why?path=/api/places")));
        lines.add("GET /api/health");
        lines.forEach(line -> household.send(administrator, Request.of(line)).succeeded());
        var traces = administrator.own("GET /api/traces").json().getJsonArray("traces");
        assertFalse(traces.isEmpty());
        for (Object trace : traces) {
            household.send(administrator, Request.of("GET /api/traces/" + ((JsonObject) trace).getString("id")));
        }
        LOG_COPY.flush();
        String log = LOGGED.toString(StandardCharsets.UTF_8);
        assertTrue(log.contains(household.anna.get("import")), "The log is not copied.");
        household.assertNoSecrets(administrator, log, log);
    }

    @TestFactory
    @Order(19)
    Stream<DynamicTest> theResponsesToAKeyDoNotChangeWithRecordsOfOtherKinds() {
        var check = new KindCheck(household, household.ben);
        return IntStream.range(0, KindCheck.ROUNDS)
                .mapToObj(round -> dynamicTest(KindCheck.listKinds(round).toString(), () -> check.run(round)));
    }

    @Test
    @Order(20)
    void deletingAMemberLeavesNothingOfItAndChangesNothingOfTheOther() {
        new DeletionCheck(household, household.anna).run();
    }

    @Test
    @Order(21)
    void aKeyReadsNoTableThatIsDeclaredOutOfItsReach() {
        new KeyReachCheck(household, household.ben).run();
    }
}
