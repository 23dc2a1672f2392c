package datapunk.lake.web.audit;

import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.model.Owner;
import io.vertx.ext.web.RoutingContext;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The entry that an operation leaves when it succeeds. The functions get a request that its route has accepted.
 *
 * @param operation as in the OpenAPI document, such as {@code DELETE /api/maps/{name}}
 * @param member the member whom the administrator's request is about
 */
record AuditRule(
        String operation,
        AuditAction action,
        Predicate<RoutingContext> condition,
        Function<RoutingContext, String> subject,
        Function<RoutingContext, Optional<Owner>> member) {

    static AuditRule on(String operation, AuditAction action) {
        return new AuditRule(operation, action, _ -> true, _ -> "", _ -> Optional.empty());
    }

    AuditRule when(Predicate<RoutingContext> test) {
        return new AuditRule(operation, action, test, subject, member);
    }

    AuditRule withSubject(Function<RoutingContext, String> reader) {
        return new AuditRule(operation, action, condition, reader, member);
    }

    AuditRule withMember(Function<RoutingContext, String> id) {
        return new AuditRule(
                operation,
                action,
                condition,
                subject,
                id.andThen(text -> text.isEmpty() ? Optional.empty() : Optional.of(new Owner(Integer.parseInt(text)))));
    }
}
