package datapunk.lake.acceptance.isolation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The cases of {@link IsolationIT} match the operations of the OpenAPI document. */
class IsolationCasesTest {
    private static List<String> withoutCase(List<Operation> operations) {
        return operations.stream()
                .filter(operation -> !operation.isRestricted())
                .filter(operation -> Case.ALL.stream().map(Case::request).noneMatch(operation::isCalledBy))
                .map(Operation::name)
                .toList();
    }

    @Test
    void everyOperationThatAMemberMayCallHasACase() {
        assertTrue(Operation.ALL.size() > 150);
        assertEquals(List.of(), withoutCase(Operation.ALL), """
                These operations have no isolation case. Add a request and a marker to ReadCases, or a request and \
                the table that it changes to WriteCases. If an operation holds no account data, state the reason in \
                ReadCases.impersonal. Write each path parameter as a placeholder, and add the data that it needs to \
                Belongings.""");
    }

    @Test
    void aNewOperationNeedsACaseUnlessMembersAreRefused() {
        assertEquals(
                List.of("GET /api/places/{id}/guests", "PUT /api/places/{id}"),
                withoutCase(List.of(
                        new Operation("GET /api/places/{id}/guests", "member"),
                        new Operation("PUT /api/places/{id}", "null"),
                        new Operation("GET /api/places/{id}", "member"),
                        new Operation("GET /api/guests", "owner"))));
    }

    @Test
    void everyCaseCallsAnOperationThatAMemberMayCall() {
        assertEquals(
                List.of(),
                Case.ALL.stream()
                        .map(one -> Operation.of(one.request()))
                        .filter(Operation::isRestricted)
                        .toList());
    }
}
