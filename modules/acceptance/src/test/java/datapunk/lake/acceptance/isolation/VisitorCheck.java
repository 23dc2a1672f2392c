package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;

/** Sends every request with the token of a member's link to two days of a trip. */
record VisitorCheck(Household household, Account member) {
    private static final String TOKEN = "shareToken";

    void run() {
        var unchanged = new WriteCheck(household, member);
        List<Request> requests = Stream.concat(
                        Case.ALL.stream()
                                .filter(VisitorCheck::needsAnotherCredential)
                                .map(Case::request),
                        Operation.ALL.stream()
                                .filter(Operation::isRestricted)
                                .map(operation -> Request.of(operation.name().replaceAll("\\{\\w+}", "{number}"))))
                .toList();
        assertTrue(requests.size() > 200);
        member.put("event", 0);
        for (Request request : requests) {
            Reply reply = send(request);
            assertTrue(reply.status() == 401 || reply.status() == 403, reply::toString);
            household.assertNoSecrets(household.administrator, reply.text(), reply);
        }
        unchanged.assertUnchanged("The token of a link");
        checkOtherDays();
    }

    /** A public operation is included if it takes a credential in its body. */
    private static boolean needsAnotherCredential(Case one) {
        return switch (Operation.of(one.request()).access()) {
            case "visitor" -> false;
            case "public" -> one.request().body().contains(Request.CREDENTIAL);
            default -> true;
        };
    }

    private void checkOtherDays() {
        String view = send(Request.of("GET /api/shared")).succeeded().body();
        assertTrue(view.contains(member.get("awayTown")), view);
        // The zone of the home is off, so only the dates keep it out.
        assertFalse(view.contains(member.get("town")) || view.contains(member.get("word")), view);
        assertEquals(
                view,
                send(Request.of("GET /api/shared?from=2019-04-01&to=2019-04-14&day=2019-04-02"))
                        .body());
        for (String path : List.of("photos/{photo}", "photos/{video}", "photos/{mail}", "days/2019-04-02")) {
            assertEquals(404, send(Request.of("GET /api/shared/" + path)).status(), path);
        }
        assertEquals(401, send(Request.of("GET /api/shared/../diary")).status());
        Request asOther = Request.of("GET /api/shared").withHeader("Lake-Account", household.ben.get("number"));
        assertEquals(view, send(asOther).body());
    }

    private Reply send(Request request) {
        return member.send(request.using(TOKEN).about(member));
    }
}
