package datapunk.lake.web.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** Whoever adds an operation that writes must decide whether the audit log records it. */
class AuditRulesTest {
    private static final Set<String> WRITING = Set.of("post", "put", "patch", "delete");

    /** Phones send all day, and the shard that the administrator asks records what it tells the others. */
    private static final Set<String> UNRECORDED_ACCESS = Set.of("device", "shard");

    private static final String RECORDED_BY_THEIR_ROUTES = """
            POST /api/session
            POST /api/session/password
            PUT /api/password
            POST /api/password/delete
            POST /api/second-factor/enable
            POST /api/second-factor/disable
            POST /api/second-factor/recovery-codes
            POST /api/second-factor/reset
            PUT /api/second-factor/requirement
            POST /api/oidc/sign-in
            POST /api/oidc/link
            DELETE /api/oidc/identities/{id}
            POST /api/keys
            DELETE /api/keys/{id}
            POST /api/shares
            DELETE /api/shares/{id}
            POST /api/accounts
            POST /api/corrections
            POST /api/selections/{id}/delete
            POST /api/ask
            """;

    private static final String NOT_RECORDED = """
            # These only read, or test.
            POST /api/search
            POST /api/search/immich
            POST /api/search/quotes
            POST /mcp
            POST /api/shares/preview
            POST /api/shared/unlock
            POST /api/live/mappings/preview
            POST /api/webhooks/{id}/test
            POST /api/connections/test
            POST /api/ask/model/test
            POST /api/alerts/check
            POST /api/alerts/receivers/{name}/test
            # These only prepare what is recorded later, or continue the same session.
            POST /api/connections/sign-in
            POST /api/oidc/sign-in/start
            POST /api/oidc/link/start
            POST /api/second-factor/setup
            POST /api/export/link
            POST /api/selections
            POST /api/session/handover
            # These add data or derive it again. Imports have their own history.
            POST /api/uploads
            PATCH /api/uploads/{id}
            DELETE /api/uploads/{id}
            POST /api/imports
            POST /api/imports/sample
            POST /api/imports/{id}/cancel
            POST /api/imports/{id}/pause
            POST /api/imports/{id}/resume
            POST /api/imports/{id}/reread
            POST /api/live/devices/{id}/reread
            POST /api/immich/sync
            POST /api/connections/{id}/pause
            POST /api/connections/{id}/resume
            POST /api/connections/{id}/sync
            POST /api/media/copy
            POST /api/media/scan
            POST /api/rebuild
            # These are edits that can be changed back.
            DELETE /api/corrections/{id}
            POST /api/items/hide
            POST /api/selections/{id}/hide
            POST /api/selections/{id}/restore
            POST /api/selections/{id}/stop
            POST /api/items/restore
            POST /api/items/trash/restore
            POST /api/geofences
            PATCH /api/geofences/{id}
            PATCH /api/live/devices/{id}
            PUT /api/checklist
            PUT /api/display-name
            PUT /api/search/settings
            PUT /api/documents/ocr
            POST /api/documents/{id}/ocr
            """;

    private static Set<String> readWritingOperations() throws IOException {
        try (InputStream in = AuditRulesTest.class.getResourceAsStream("/datapunk/lake/web/openapi.yaml")) {
            Map<String, Map<String, Map<String, Object>>> document = new Yaml().load(in);
            var operations = new TreeSet<String>();
            document.get("paths")
                    .forEach((path, methods) -> methods.forEach((method, value) -> {
                        if (WRITING.contains(method)
                                && !UNRECORDED_ACCESS.contains(((Map<?, ?>) value).get("x-access"))) {
                            operations.add(method.toUpperCase(Locale.ROOT) + " " + path);
                        }
                    }));
            return operations;
        }
    }

    @Test
    void everyWritingOperationIsRecordedOrDeliberatelyNot() throws IOException {
        List<String> decided = Stream.concat(
                        AuditRules.ALL.stream().map(AuditRule::operation).distinct(),
                        (RECORDED_BY_THEIR_ROUTES + NOT_RECORDED).lines().filter(line -> !line.startsWith("#")))
                .toList();
        Set<String> undecided = readWritingOperations();
        assertEquals(
                List.of(),
                decided.stream()
                        .filter(operation -> !undecided.remove(operation))
                        .toList(),
                "These are listed twice, or are not in openapi.yaml.");
        assertEquals(Set.of(), undecided, "Add these to AuditRules, or to a list in this test.");
    }
}
