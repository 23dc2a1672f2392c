package datapunk.lake.acceptance.payments;

import static datapunk.lake.acceptance.support.ApiAccount.list;
import static datapunk.lake.acceptance.support.MemberLake.json;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.ApiAccount;
import datapunk.lake.acceptance.support.ExportedZip;
import datapunk.lake.acceptance.support.LakeHttp;
import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.acceptance.support.PackageLake;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is hidden, deleted, replaced or imported again is listed and added up once, or not at all. */
@Tag("integrity")
class PaymentChangesIT {
    @TempDir
    private Path folder;

    private LakeUnderTest lake;
    private ApiAccount user;

    @BeforeEach
    void fill() throws IOException {
        lake = PackageLake.newAccount();
        lake.load(SmallStatements.writeStatements(folder));
        user = new ApiAccount(lake, lake.key());
    }

    @AfterEach
    void stop() {
        lake.close();
    }

    private String findId(String query) {
        return list(user.get("/api/payments?q=" + query), "payments", "id").getFirst();
    }

    private void change(String action, String id, String more) {
        json(200, user.send("POST", "/api/items/" + action, "{'ids':['" + id + "']" + more + "}"));
    }

    private void assertFound(String query, int listed, List<String> sums) {
        JsonObject found = user.get("/api/payments?q=" + query);
        assertEquals(listed, found.getJsonArray("payments").size());
        assertEquals(sums, list(found.getJsonObject("totals"), "currencies", "moneyOut", "count", "pending"));
    }

    @Test
    void oneOfTwoEqualPaymentsCanBeHiddenRestoredAndDeleted() throws IOException {
        String id = findId("rolls");
        change("hide", id, "");
        assertFound("rolls", 1, List.of("-3.20 1 0"));
        change("restore", id, "");
        assertFound("rolls", 2, List.of("-6.40 2 0"));

        change("delete", id, ",'originals':'keep'");
        lake.load(Files.writeString(folder.resolve("again.csv"), SmallStatements.BANK + "\n"));
        assertFound("rolls", 1, List.of("-3.20 1 0"));
    }

    @Test
    void otherVersionsAndReplacedPaymentsDoNotCount() throws IOException {
        lake.load(
                Files.writeString(folder.resolve("renamed.csv"), SmallStatements.BANK.replace("Rolls", "ROLLS")),
                Files.writeString(
                        folder.resolve("later.csv"),
                        SmallStatements.REVOLUT
                                .replace(",,Museo", ",2024-04-08 08:00:00,Museo")
                                .replace("PENDING,", "COMPLETED,80.60")));

        assertFound("rolls", 2, List.of("-6.40 2 0"));
        assertFound("museo", 1, List.of("-12.00 1 0"));
    }

    @Test
    void anExportGivesAnotherAccountTheSamePayments() throws Exception {
        change("hide", findId("rent"), "");
        JsonObject before = user.get("/api/payments");
        Path zip = ExportedZip.download(lake, "", folder.resolve("export.zip")).file();
        String csv = user.send("GET", "/api/export?kind=payment&format=csv", "").body();

        lake.switchToNewAccount();
        new LakeHttp(lake)
                .upload(
                        new LakeHttp.Upload("export.zip", zip),
                        new LakeHttp.Upload("payments.csv", Files.writeString(folder.resolve("payments.csv"), csv)));

        assertEquals(7, before.getJsonArray("payments").size());
        assertEquals(before, new ApiAccount(lake, lake.key()).get("/api/payments"));
    }
}
