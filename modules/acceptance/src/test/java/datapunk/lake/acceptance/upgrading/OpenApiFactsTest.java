package datapunk.lake.acceptance.upgrading;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class OpenApiFactsTest {
    private static final String RELEASED = """
            paths:
              /a:
                get:
                  parameters: [{name: n, in: query, schema: {type: integer}}]
                  responses: {'200': {content: {json: {schema: {$ref: '#/schemas/A'}}}}}
            schemas:
              A: {properties: {id: {type: string, enum: [x, y]}}}
            """;

    private static List<String> breaksOf(String before, String after) {
        return OpenApiFacts.breaks(RELEASED, RELEASED.replace(before, after));
    }

    @Test
    void additionsAreAllowed() {
        assertEquals(List.of(), breaksOf("{id:", "{more: {type: string}, id:"));
        assertEquals(List.of(), breaksOf("[x, y]", "[x, y, z]"));
    }

    @Test
    void removalsChangedTypesAndNewRequirementsAreFound() {
        assertEquals(List.of("gone: get /a > 200 json > id can be y"), breaksOf("[x, y]", "[x]"));
        assertEquals(
                List.of("gone: get /a > 200 json > id is string"), breaksOf("type: string", "type: [string, 'null']"));
        assertEquals(List.of("new: get /a > query n must be sent"), breaksOf("in: query", "in: query, required: true"));
        assertEquals("gone: get /a", breaksOf("/a:", "/b:").getFirst());
    }
}
