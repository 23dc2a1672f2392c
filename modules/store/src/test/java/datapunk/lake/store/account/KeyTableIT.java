package datapunk.lake.store.account;

import static datapunk.lake.store.query.KnownLake.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.KeyApi.ApiKey;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.pg.Database;
import datapunk.lake.store.query.KnownLake;
import datapunk.lake.store.schema.RestoredSchema;
import io.vertx.core.Future;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("integrity")
class KeyTableIT {
    private static KnownLake lake;
    private static Accounts accounts;
    private static KeyTable keys;

    @BeforeAll
    static void start() throws SQLException {
        lake = new KnownLake();
        accounts = new Accounts(lake.pool, lake.writes);
        keys = new KeyTable(lake.pool, lake.writes);
    }

    @AfterAll
    static void close() {
        lake.close();
    }

    private static Owner account(String name) {
        return await(accounts.create(new StoreApi.CreateAccount(name, "token-" + name)))
                .owner();
    }

    private static Future<ApiKey> create(Owner owner, String hash) {
        return keys.create(new KeyApi.CreateKey(
                owner, "Assistant", List.of(KindGroup.PLACES, KindGroup.MAIL), hash, Optional.empty()));
    }

    private static List<ApiKey> list(Owner owner) {
        return await(keys.list(new KeyApi.ListKeys(owner))).keys();
    }

    private static String fault(Future<?> future) {
        return assertThrows(FaultException.class, () -> await(future)).fault().code();
    }

    @Test
    void aKeyBelongsToOneAccountAndRecordsItsUse() {
        Owner anna = account("anna");
        Owner ben = account("ben");
        ApiKey key = await(create(anna, "a"));
        await(create(ben, "b"));
        assertEquals("name-taken", fault(create(anna, "c")));
        assertEquals(List.of(key), list(anna));
        assertTrue(key.lastUsed().isEmpty());

        assertEquals(key, await(keys.use(new KeyApi.UseKey("a"))));
        assertTrue(list(anna).getFirst().lastUsed().isPresent());
        assertEquals("token-unknown", fault(accounts.find(new StoreApi.FindAccount("a"))));

        assertEquals("api-key-not-found", fault(keys.revoke(new KeyApi.RevokeKey(ben, key.id()))));
        await(keys.revoke(new KeyApi.RevokeKey(anna, key.id())));
        assertEquals("api-key-unknown", fault(keys.use(new KeyApi.UseKey("a"))));
    }

    @Test
    void aNewAccessTokenRevokesItsAccountsKeysAndARestoreRevokesAll() throws SQLException {
        Owner carla = account("carla");
        Owner dan = account("dan");
        await(create(carla, "c"));
        await(create(dan, "d"));
        await(accounts.renew(new StoreApi.RenewToken(carla, "new")));
        assertEquals(List.of(), list(carla));
        assertEquals(1, list(dan).size());

        try (var connection = Database.at(lake.url).openChecked()) {
            RestoredSchema.adopt(connection, "before", "after");
        }
        assertEquals(List.of(), list(dan));
    }
}
