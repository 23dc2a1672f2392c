package datapunk.lake.pg;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.pgclient.SslMode;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.sql.SQLException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Explains to the operator why the database at an address cannot be used. */
record ConnectionFaults(DatabaseAddress address) {
    FaultException of(Throwable error) {
        Optional<Throwable> known = SqlFaults.find(error, FaultException.class::isInstance);
        if (known.isPresent()) {
            return (FaultException) known.get();
        }
        String state = SqlFaults.state(error).orElse("");
        String said = String.valueOf(error.getMessage()).lines().findFirst().orElse("");
        if (state.equals(Migrations.INCOMPATIBLE)) {
            return fault("database-incompatible", said);
        }
        if (state.equals(SqlFaults.READ_ONLY)) {
            return fault(
                    SqlFaults.AWAY,
                    server()
                            + " is read-only. Wait for the failover to finish, or point lake.database.url to the primary.");
        }
        if (said.contains(JdbcTlsFactory.class.getName())) {
            return fault(
                    SqlFaults.TLS,
                    "Cannot use the TLS files in lake.database.url ("
                            + root(error).getMessage()
                            + "). sslrootcert and sslcert must be PEM certificates, and sslkey an unencrypted key.");
        }
        if (said.contains("PgjdbcHostnameVerifier")) {
            return fault(
                    SqlFaults.TLS,
                    "The certificate of " + server() + " is not valid for the host name " + address.host()
                            + ". Use a name from the certificate in lake.database.url, or sslmode=verify-ca.");
        }
        if (SqlFaults.find(error, SSLException.class::isInstance).isPresent()) {
            return fault(SqlFaults.TLS, handshake(error));
        }
        boolean answered = error instanceof SQLException
                && SqlFaults.find(error, IOException.class::isInstance).isEmpty();
        if (state.equals("28000") || (answered && (state.equals("08004") || state.equals("08P01")))) {
            return fault(SqlFaults.REFUSED, refusal(said));
        }
        return state.equals("42501") ? fault(SqlFaults.REFUSED, missingGrant(said)) : general(SqlFaults.of(error));
    }

    private String handshake(Throwable error) {
        Throwable root = root(error);
        if (SqlFaults.find(error, CertificateException.class::isInstance).isPresent()) {
            return "The certificate of " + server() + " is not trusted (" + root.getMessage() + "). Set sslrootcert"
                    + " in lake.database.url to the file of the certificate authority that issued it.";
        }
        return "TLS with " + server() + " failed (" + root.getMessage()
                + "). Check sslmode, sslcert and sslkey in lake.database.url.";
    }

    private static Throwable root(Throwable error) {
        return SqlFaults.find(error, e -> e.getCause() == null).orElse(error);
    }

    private String refusal(String said) {
        SslMode mode = address.options().tls().mode();
        return "Cannot connect to " + address + " with sslmode=" + mode.value + ": " + said.replaceFirst("\\.$", "")
                + (mode == SslMode.DISABLE
                        ? ". If the server accepts only TLS, use sslmode=require or verify-full in lake.database.url."
                        : ". Check the user, the password and the TLS options in lake.database.url.");
    }

    private String missingGrant(String said) {
        String role = '"' + address.user() + '"';
        return "The role " + role + " lacks a privilege in " + address + " (" + said
                + "). It must be able to create tables and must own the lake's tables. As a superuser, run in"
                + " that database: grant usage, create on schema public to " + role + ";";
    }

    private FaultException general(FaultException e) {
        return switch (e.fault().code()) {
            case SqlFaults.REFUSED -> fault(SqlFaults.REFUSED, e.fault().detail() + " It points to " + address + ".");
            case SqlFaults.AWAY ->
                fault(
                        SqlFaults.AWAY,
                        "Cannot connect to PostgreSQL at " + address.host() + ":" + address.port()
                                + ". Start it, or correct lake.database.url.");
            default -> e;
        };
    }

    private String server() {
        return "PostgreSQL at " + address.host() + ":" + address.port();
    }

    private static FaultException fault(String code, String detail) {
        return Fault.outside(code, detail).exception();
    }
}
