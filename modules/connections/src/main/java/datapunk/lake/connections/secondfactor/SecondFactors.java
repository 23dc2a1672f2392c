package datapunk.lake.connections.secondfactor;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.connections.SecondFactorApi.BeginFactor;
import datapunk.lake.bus.connections.SecondFactorApi.CheckCode;
import datapunk.lake.bus.connections.SecondFactorApi.CheckedCode;
import datapunk.lake.bus.connections.SecondFactorApi.EnableFactor;
import datapunk.lake.bus.connections.SecondFactorApi.FactorStatus;
import datapunk.lake.bus.connections.SecondFactorApi.Invited;
import datapunk.lake.bus.connections.SecondFactorApi.Purpose;
import datapunk.lake.bus.connections.SecondFactorApi.TotpSecret;
import datapunk.lake.bus.connections.SecondFactorApi.Verdict;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import io.vertx.core.json.JsonArray;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Answers the calls of {@link SecondFactorApi}. Blocks.
 *
 * <p>A check locks the account's row until it has stored its result. All processes therefore check an account's codes
 * one at a time, so that no code is accepted twice and no wrong one goes uncounted.
 */
public record SecondFactors(WriteConnections pool, SecretCipher cipher) {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Fault ALREADY_ON =
            Fault.user("second-factor-on", "This account already has a second factor. Turn it off first.");
    private static final Fault NOT_BEGUN = Fault.user(
            "second-factor-not-begun", "No set-up of a second factor is in progress. Start the set-up again.");

    private interface Work<T> {
        T run(Statements sql) throws SQLException;
    }

    /** Returns whether an account has a second factor. */
    public FactorStatus readStatus(Owner owner) {
        return run(sql -> readStatus(sql, owner));
    }

    /** Returns the secret that this session was given before, or else replaces any that was not confirmed. */
    public TotpSecret begin(BeginFactor request) {
        Owner owner = request.owner();
        return new TotpSecret(Base32.encode(run(sql -> {
            Optional<byte[]> given = lock(sql, owner)
                    .filter(factor -> !factor.isEnabled() && factor.isBegunBy(request.secretHash(), cipher))
                    .flatMap(factor -> factor.decrypt(cipher));
            return given.isPresent() ? given.get() : createSecret(sql, request);
        })));
    }

    private byte[] createSecret(Statements sql, BeginFactor request) throws SQLException {
        byte[] secret = new byte[Totp.SECRET_BYTES];
        RANDOM.nextBytes(secret);
        var id = UUID.randomUUID();
        String sealed = cipher.seal(id, new JsonArray().add(secret).add(request.secretHash()));
        if (sql.update("begin", request.owner().shard(), id, sealed) == 0) {
            throw ALREADY_ON.exception();
        }
        return secret;
    }

    /** Turns a second factor on. Wrong codes are not limited here, because the caller was given the secret. */
    public CheckedCode enable(EnableFactor request) {
        Owner owner = request.account().owner();
        return run(sql -> {
            StoredFactor factor = lock(sql, owner).orElseThrow(NOT_BEGUN::exception);
            if (factor.isEnabled()) {
                throw ALREADY_ON.exception();
            }
            byte[] secret = factor.decrypt(cipher).orElseThrow(NOT_BEGUN::exception);
            OptionalLong step = Totp.findStep(secret, RecoveryCodes.normalise(request.code()), factor.now());
            if (step.isEmpty()) {
                return CheckedCode.of(Verdict.WRONG);
            }
            sql.update("enable", step.getAsLong(), owner.shard());
            sql.update("sessions_end", owner.shard(), request.secretHash());
            return new CheckedCode(Verdict.ACCEPTED, 0, renewRecoveryCodes(sql, owner, factor));
        });
    }

    /** Uses up a code, and does what it was given for in the same transaction. */
    public CheckedCode check(CheckCode request) {
        Owner owner = request.owner();
        return run(sql -> {
            Optional<StoredFactor> found = lock(sql, owner).filter(StoredFactor::isEnabled);
            if (found.isEmpty() || request.code().isBlank()) {
                return CheckedCode.of(found.isEmpty() ? Verdict.OFF : Verdict.NEEDED);
            }
            StoredFactor factor = found.get();
            if (factor.countWaitSeconds() > 0) {
                return new CheckedCode(Verdict.LIMITED, factor.countWaitSeconds(), List.of());
            }
            Verdict verdict = useCode(sql, owner, factor, RecoveryCodes.normalise(request.code()));
            boolean isRight = verdict == Verdict.ACCEPTED || verdict == Verdict.RECOVERED;
            if (verdict == Verdict.WRONG || verdict == Verdict.RECOVERY_USED) {
                sql.update("failure_count", owner.shard());
            } else if (isRight && request.purpose() == Purpose.DISABLE) {
                sql.update("remove", owner.shard());
            } else if (isRight && request.purpose() == Purpose.RENEW_RECOVERY_CODES) {
                return new CheckedCode(verdict, 0, renewRecoveryCodes(sql, owner, factor));
            }
            return CheckedCode.of(verdict);
        });
    }

    /** Finds the member whom an invitation signs in, if that member has a second factor. */
    public Invited findInvited(String codeHash) {
        return new Invited(run(sql -> sql.query("invited", codeHash).first(row -> new Owner(row.getInt(1)))));
    }

    /** Removes a second factor, and returns the status before that. */
    public FactorStatus reset(Owner owner) {
        return run(sql -> {
            FactorStatus before = readStatus(sql, owner);
            sql.update("remove", owner.shard());
            return before;
        });
    }

    /** Sets whether members must have a second factor. */
    public Done require(boolean required) {
        run(sql -> sql.update("require", required));
        return Done.DONE;
    }

    private Verdict useCode(Statements sql, Owner owner, StoredFactor factor, String code) throws SQLException {
        if (RecoveryCodes.isCode(code)) {
            String hash = RecoveryCodes.hash(factor.id(), code);
            String used = StoredFactor.USED + hash;
            if (sql.update("recovery_code_use", hash, used, owner.shard(), hash) == 1) {
                return Verdict.RECOVERED;
            }
            return factor.recoveryHashes().contains(used) ? Verdict.RECOVERY_USED : Verdict.WRONG;
        }
        if (!Totp.isCode(code)) {
            return Verdict.MALFORMED;
        }
        Optional<byte[]> secret = factor.decrypt(cipher);
        if (secret.isEmpty()) {
            return Verdict.KEY_MISSING;
        }
        OptionalLong step = Totp.findStep(secret.get(), code, factor.now());
        if (step.isEmpty()) {
            return Verdict.WRONG;
        }
        if (step.getAsLong() <= factor.lastStep()) {
            return Verdict.USED;
        }
        sql.update("step_use", step.getAsLong(), owner.shard());
        return Verdict.ACCEPTED;
    }

    private static List<String> renewRecoveryCodes(Statements sql, Owner owner, StoredFactor factor)
            throws SQLException {
        List<String> codes = RecoveryCodes.create();
        String hashes = codes.stream()
                .map(code -> RecoveryCodes.hash(factor.id(), code))
                .collect(Collectors.joining(","));
        sql.update("recovery_codes_set", hashes, owner.shard());
        return codes;
    }

    private FactorStatus readStatus(Statements sql, Owner owner) throws SQLException {
        Optional<StoredFactor> factor = find(sql, owner).filter(StoredFactor::isEnabled);
        return new FactorStatus(
                factor.flatMap(StoredFactor::enabled),
                factor.map(StoredFactor::countRecoveryCodes).orElse(0),
                factor.filter(found -> found.decrypt(cipher).isEmpty()).isPresent(),
                sql.returnsRow("required"));
    }

    private static Optional<StoredFactor> lock(Statements sql, Owner owner) throws SQLException {
        return sql.update("lock", owner.shard()) == 1 ? find(sql, owner) : Optional.empty();
    }

    private static Optional<StoredFactor> find(Statements sql, Owner owner) throws SQLException {
        return sql.query("find", owner.shard()).first(StoredFactor::read);
    }

    private <T> T run(Work<T> work) {
        try {
            return pool.transaction(connection -> work.run(new Statements(connection, SecondFactors.class)));
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }
}
