package datapunk.lake.app.cli.shard;

import datapunk.lake.app.cli.imports.ImportRun;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.ShardClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.run.RunningProcess;
import datapunk.lake.sample.RecordsFile;
import datapunk.lake.sample.people.City;
import datapunk.lake.sample.people.MadeUpLife;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Joins the demo's running lakes by region, and adds members who have sample data. */
final class DemoShards {
    static final String COORDINATOR = "europe";
    static final List<String> NAMES = List.of(COORDINATOR, "america", "asia");

    private static final String STRATEGY = """
            {"kind": "region", "regions": [
              {"shard": "europe", "countries": ["AT", "CH", "DE", "ES", "IT", "PL"]},
              {"shard": "america", "area": {"type": "Polygon", "coordinates": [[
                [-168, 54], [-130, 45], [-112, 18], [-92, 13], [-78, 23], [-51, 46], [-70, 70], [-165, 72], [-168, 54]]]}},
              {"shard": "asia", "countries": ["IN", "JP", "KR", "SG"]}]}
            """;
    private static final List<Resident> RESIDENTS = List.of(
            new Resident("Anna", City.LEIPZIG, JsonObject.of("country", "DE")),
            new Resident("Mateo", City.MADRID, JsonObject.of("country", "ES")),
            new Resident("Carol", City.CHICAGO, JsonObject.of("lat", 41.89, "lon", -87.67)),
            new Resident("Priya", City.BENGALURU, JsonObject.of("country", "IN")),
            new Resident("Haruto", City.TOKYO, JsonObject.of("country", "JP")));
    private static final int DAYS = 14;
    private static final Duration LINK_VALIDITY = Duration.ofDays(7);

    private final Map<String, RunningProcess> lakes;

    private record Resident(String name, City city, JsonObject home) {}

    /** A member with a sign-in link and an access token. */
    record Member(String name, String shard, String link, String token) {}

    /** Takes the lakes by the name of their shard. */
    DemoShards(Map<String, RunningProcess> lakes) {
        this.lakes = Map.copyOf(lakes);
    }

    RunningProcess lake(String shard) {
        return Objects.requireNonNull(lakes.get(shard));
    }

    LakeClient connect(String shard, Optional<String> account) {
        return new LakeClient(lake(shard).url(), lake(shard).key(), account);
    }

    /** Returns the status of the shards. */
    JsonObject join() {
        try (var coordinator = connect(COORDINATOR, Optional.empty())) {
            var shards = new ShardClient(coordinator);
            for (String name : NAMES.subList(1, NAMES.size())) {
                try (var joining = connect(name, Optional.empty())) {
                    shards.add(JsonObject.of(
                            "name",
                            name,
                            "url",
                            lake(name).address().toString(),
                            "key",
                            new ShardClient(joining).createKey(),
                            "coordinatorName",
                            COORDINATOR));
                }
            }
            return shards.setStrategy(new JsonObject(STRATEGY));
        }
    }

    /** Adds the members, and writes their files to this folder. */
    List<Member> addMembers(Path folder, Terminal out) throws IOException {
        List<Member> members = new ArrayList<>();
        try (var coordinator = connect(COORDINATOR, Optional.empty())) {
            for (Resident resident : RESIDENTS) {
                Member member = add(resident, new AccountClient(coordinator));
                importSample(member, writeSample(resident, folder), out);
                members.add(member);
            }
        }
        return members;
    }

    private Member add(Resident resident, AccountClient accounts) {
        JsonObject added = accounts.add(resident.name(), LINK_VALIDITY, Optional.of(resident.home()));
        String shard = added.getJsonObject("account").getString("shard");
        try (var home = connect(shard, Optional.empty())) {
            String token = new AccountClient(home)
                    .acceptInvitation(added.getJsonObject("invitation").getString("code"));
            JsonObject invitation =
                    accounts.invite(resident.name(), LINK_VALIDITY).getJsonObject("invitation");
            return new Member(resident.name(), shard, invitation.getString("url"), token);
        }
    }

    /** The days end before today in every time zone. */
    private static Path writeSample(Resident resident, Path folder) throws IOException {
        Path file = Files.createDirectories(folder.resolve(resident.name())).resolve("Records.json");
        try (var stream = Files.newOutputStream(file)) {
            LocalDate first = LocalDate.now(ZoneOffset.UTC).minusDays(DAYS + 1);
            RecordsFile.write(new MadeUpLife(resident.city(), first, DAYS), stream);
        }
        return file;
    }

    private void importSample(Member member, Path file, Terminal out) {
        try (var client = connect(member.shard(), Optional.of(member.name()))) {
            JsonObject ledger = new ImportRun(client, out, "Stopping.").follow(lake -> lake.startImport(List.of(file)));
            if (!ledger.getString("status").equals("done")) {
                throw new CommandException("The sample data of " + member.name() + " was not imported: " + ledger);
            }
        }
    }
}
