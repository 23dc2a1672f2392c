package datapunk.lake.bus.store.audit;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** An enum of the audit log, whose constants appear in the table and the API in lower case with hyphens. */
public interface AuditCode {
    /** The name of the constant. */
    String name();

    /** The code, such as {@code sign-in-failed}. */
    default String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The constant with this code. */
    static <T extends AuditCode> Optional<T> find(T[] constants, String code) {
        return Stream.of(constants).filter(one -> one.code().equals(code)).findFirst();
    }
}
