package datapunk.lake.shards.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.account.Home;
import datapunk.lake.shards.placement.RangePlacement.Range;
import datapunk.lake.shards.placement.RegionPlacement.Region;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.GeometryFactory;

class PlacementProperties {
    private final Random random = new Random(54_321);

    @Test
    void hashStaysEvenAndMovesOnlyTheBucketsOfTheShardThatJoinsOrLeaves() {
        var shards = new ArrayList<>(List.of("s0"));
        HashPlacement placement = HashPlacement.of(shards);
        for (int step = 1; step <= 200; step++) {
            boolean joins = shards.size() == 1 || random.nextInt(5) < 3;
            String shard = joins ? "s" + step : shards.remove(random.nextInt(shards.size()));
            if (joins) {
                shards.add(shard);
            }
            HashPlacement next = joins ? placement.withShard(shard) : placement.withoutShard(shard);
            for (int account = 2; account < 3_000; account++) {
                String before = placement.place(account, Optional.empty());
                String after = next.place(account, Optional.empty());
                assertTrue(before.equals(after) || shard.equals(joins ? after : before));
            }
            assertEquals(Set.copyOf(shards), next.shards());
            Collection<Integer> counts = next.countBuckets().values();
            assertTrue(Collections.max(counts) - Collections.min(counts) <= 1, counts::toString);
            placement = next;
        }
        assertEquals(placement, reload(placement));
    }

    @Test
    void hashSpreadsAnyRunOfNumbersEvenly() {
        for (int round = 0; round < 20; round++) {
            List<String> shards = IntStream.range(0, 2 + random.nextInt(10))
                    .mapToObj(i -> "s" + i)
                    .toList();
            HashPlacement placement = HashPlacement.of(shards);
            int first = 2 + random.nextInt(1_000_000);
            Map<String, Long> counts = IntStream.range(first, first + 10_000)
                    .mapToObj(account -> placement.place(account, Optional.empty()))
                    .collect(Collectors.groupingBy(shard -> shard, Collectors.counting()));
            assertTrue(Collections.max(counts.values()) <= 1.03 * 10_000 / shards.size(), counts::toString);
        }
    }

    @Test
    void rangesAreRefusedExactlyIfTheyShareANumberAndPlaceWhatTheyContain() {
        int accepted = 0;
        for (int round = 0; round < 500; round++) {
            List<Range> ranges = IntStream.range(0, 1 + random.nextInt(4))
                    .mapToObj(i -> {
                        int from = 1 + random.nextInt(40);
                        return new Range(
                                "s" + i, from, random.nextInt(8) == 0 ? RangePlacement.OPEN : from + random.nextInt(9));
                    })
                    .toList();
            IntFunction<List<String>> owners = account -> ranges.stream()
                    .filter(range -> range.from() <= account && account <= range.to())
                    .map(Range::shard)
                    .toList();
            if (IntStream.range(1, 60).anyMatch(account -> owners.apply(account).size() > 1)) {
                assertFault("strategy-invalid", () -> new RangePlacement(ranges));
                continue;
            }
            accepted++;
            Placement placement = reload(new RangePlacement(ranges));
            IntStream.range(1, 60)
                    .forEach(account -> assertPlaced(owners.apply(account), placement, account, Optional.empty()));
        }
        assertTrue(accepted > 100 && accepted < 400, "accepted " + accepted);
    }

    @Test
    void areasAreRefusedExactlyIfTheyOverlapAndPlaceWhatTheyContain() {
        int accepted = 0;
        for (int round = 0; round < 200; round++) {
            List<Envelope> boxes = List.of(randomBoxAtSea(), randomBoxAtSea());
            List<Region> regions = IntStream.range(0, 2)
                    .mapToObj(i -> new Region("s" + i, List.of(), new GeometryFactory().toGeometry(boxes.get(i))))
                    .toList();
            if (boxes.get(0).intersection(boxes.get(1)).getArea() > 0) {
                assertFault("strategy-invalid", () -> RegionPlacement.checked(regions, Optional.empty()));
                continue;
            }
            accepted++;
            Placement placement = reload(RegionPlacement.checked(regions, Optional.empty()));
            for (int i = 0; i < 20; i++) {
                var home = new Home.Position(-50 + random.nextDouble(10), -140 + random.nextDouble(10));
                List<String> owners = IntStream.range(0, 2)
                        .filter(box -> boxes.get(box).contains(home.lon(), home.lat()))
                        .mapToObj(box -> "s" + box)
                        .toList();
                assertPlaced(owners, placement, 2, Optional.of(home));
            }
        }
        assertTrue(accepted > 50 && accepted < 180, "accepted " + accepted);
    }

    @Test
    void anAreaHasTheCountryOfEveryCellInIt() {
        int found = 0;
        for (int round = 0; round < 30; round++) {
            double west = random.nextDouble(5, 25);
            double south = random.nextDouble(44, 52);
            var box = new Envelope(west, west + 2, south, south + 2);
            Set<String> countries = CountryMap.findCountriesIn(new GeometryFactory().toGeometry(box));
            assertTrue(countries.size() < 8, countries::toString);
            for (int i = 0; i < 100; i++) {
                long code = ZOrder.code(ZOrder.x(west + random.nextDouble(2)), ZOrder.y(south + random.nextDouble(2)));
                String country = Gazetteer.load().countryOfCell(ZOrder.parent(code, Gazetteer.LEVEL));
                assertTrue(country.isEmpty() || countries.contains(country), country + " in " + box);
            }
            found += countries.size();
        }
        assertTrue(found > 45, "found " + found);
    }

    private Envelope randomBoxAtSea() {
        int west = -140 + random.nextInt(6);
        int south = -50 + random.nextInt(6);
        return new Envelope(west, west + 1 + random.nextInt(4), south, south + 1 + random.nextInt(4));
    }

    private static Placement reload(Placement placement) {
        return PlacementJson.load(new JsonObject(PlacementJson.save(placement).encode()));
    }

    private static void assertPlaced(List<String> owners, Placement placement, int account, Optional<Home> home) {
        if (owners.isEmpty()) {
            assertFault("account-unplaced", () -> placement.place(account, home));
        } else {
            assertEquals(owners, List.of(placement.place(account, home)));
        }
    }

    private static void assertFault(String code, Runnable action) {
        assertEquals(
                code, assertThrows(FaultException.class, action::run).fault().code());
    }
}
