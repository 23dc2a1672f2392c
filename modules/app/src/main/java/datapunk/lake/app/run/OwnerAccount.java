package datapunk.lake.app.run;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.StartupWindow;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.SessionApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Creates the owner's account at the first start, and replaces a lost access token. */
final class OwnerAccount {
    private static final Logger LOG = Logger.getLogger(OwnerAccount.class.getName());
    private static final int ATTEMPTS = 6;

    private OwnerAccount() {}

    /**
     * Creates the owner's account if there is none, unless another process does so at the same time.
     *
     * @return its access token, if this call created it
     */
    static Optional<String> createIfAbsent(Bus bus) {
        var accounts = retry(bus, () -> bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts()));
        if (!accounts.accounts().isEmpty()) {
            return Optional.empty();
        }
        String token = AccessTokens.create();
        try {
            retry(
                    bus,
                    () -> bus.ask(
                            StoreApi.CREATE_ACCOUNT, new StoreApi.CreateAccount("owner", AccessTokens.hash(token))));
            return Optional.of(token);
        } catch (FaultException e) {
            if (e.fault().code().equals("name-taken")) {
                // An attempt that timed out may have created the account with this token.
                return isValid(bus, token) ? Optional.of(token) : Optional.empty();
            }
            throw e;
        }
    }

    /** Fails if the lake has members, here or on other shards, who could act as the owner of an open lake. */
    static void requireNoMembers(Bus bus) {
        if (retry(bus, () -> bus.ask(ShardsApi.PEERS, new ShardsApi.ReadPeers(false)))
                .isSharded()) {
            throw Fault.user(
                            "lake-has-members",
                            "This lake is a shard, so it cannot be open. Start it without --open, lake.open and LAKE_OPEN.")
                    .exception();
        }
        if (retry(bus, () -> bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts()))
                        .accounts()
                        .size()
                > 1) {
            throw Fault.user(
                            "lake-has-members",
                            "This lake has members, so it cannot be open: everyone would be its administrator. Start"
                                    + " it without --open, lake.open and LAKE_OPEN.")
                    .exception();
        }
    }

    private static boolean isValid(Bus bus, String token) {
        try {
            retry(bus, () -> bus.ask(StoreApi.FIND_ACCOUNT, new StoreApi.FindAccount(AccessTokens.hash(token))));
            return true;
        } catch (FaultException e) {
            if (e.fault().code().equals("token-unknown")) {
                return false;
            }
            throw e;
        }
    }

    /** Replaces the owner's access token. @return the new one */
    static String renewToken(Bus bus) {
        String token = AccessTokens.create();
        var renewal = new StoreApi.RenewToken(owner(bus), AccessTokens.hash(token));
        retry(bus, () -> bus.ask(StoreApi.RENEW_TOKEN, renewal));
        record(bus, AuditAction.TOKEN_RENEWED);
        return token;
    }

    /** Makes a code that signs one browser in. */
    static String createCode(Bus bus, Duration validity) {
        Owner owner = owner(bus);
        return retry(bus, () -> {
            String code = AccessTokens.createCode();
            return bus.ask(SessionApi.CREATE_CODE, new SessionApi.CreateCode(owner, AccessTokens.hash(code), validity))
                    .onSuccess(_ -> record(bus, AuditAction.SIGN_IN_LINK_CREATED))
                    .map(code);
        });
    }

    private static void record(Bus bus, AuditAction action) {
        bus.ask(AuditApi.RECORD, new AuditEvent(Owner.ADMINISTRATOR, action, AuditEvent.Origin.COMMAND_LINE));
    }

    private static Owner owner(Bus bus) {
        return retry(bus, () -> bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts()))
                .accounts()
                .getFirst()
                .owner();
    }

    /**
     * All modules open their first connections at once, so on a busy machine a request can time out although the
     * database is healthy. Such a request may still take effect. Outside the start-up window, the attempts are limited.
     */
    private static <T> T retry(Bus bus, Supplier<Future<T>> request) {
        for (int attempt = 1; ; attempt++) {
            try {
                return Futures.awaitStart(bus.startup().retry(request));
            } catch (FaultException e) {
                String code = e.fault().code();
                if (attempt == ATTEMPTS || !StartupWindow.isTemporary(e)) {
                    throw e;
                }
                LOG.info(() -> "event=startup-request-retried code=" + code);
            }
        }
    }
}
