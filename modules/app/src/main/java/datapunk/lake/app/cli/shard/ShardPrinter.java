package datapunk.lake.app.cli.shard;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;

/** Prints the responses of {@code /api/shards} for people. */
final class ShardPrinter {
    private static final String UNKNOWN = "-";

    private final Terminal out;

    ShardPrinter(Terminal out) {
        this.out = out;
    }

    void printKeyAdvice(URI address) {
        out.say("");
        out.say("Keep this key secret. On the coordinator, run this command and enter the key when asked:");
        out.say("  " + CommandName.with("shard add NAME " + address));
    }

    void printStatus(JsonObject status) {
        if (!listShards(status).isEmpty()) {
            printTable(listShards(status));
            out.say("");
        }
        printStrategy(status);
    }

    private void printTable(List<JsonObject> shards) {
        String row = "%-" + measure(shards, "name", "Name") + "s  %-" + measure(shards, "status", "Status")
                + "s  %7s  %8s  %-" + measure(shards, "version", "Version") + "s  %s";
        out.say(row.formatted("Name", "Status", "Members", "Size", "Version", "Address"));
        for (JsonObject shard : shards) {
            out.say(row.formatted(
                    shard.getString("name"),
                    shard.getString("status"),
                    format(shard, "accounts", TextFormat::number),
                    format(shard, "bytes", TextFormat::bytes),
                    Objects.requireNonNullElse(shard.getString("version"), UNKNOWN),
                    shard.getString("url") + (shard.getBoolean("coordinator") ? " (coordinator)" : "")));
        }
        for (JsonObject shard : shards) {
            if (shard.getString("problem") != null) {
                out.say("");
                out.say(shard.getString("name") + ": " + shard.getString("problem"));
            }
        }
    }

    private static int measure(List<JsonObject> shards, String field, String heading) {
        return shards.stream()
                .map(shard -> shard.getString(field))
                .filter(Objects::nonNull)
                .mapToInt(String::length)
                .reduce(heading.length(), Math::max);
    }

    private static String format(JsonObject shard, String field, LongFunction<String> format) {
        return Optional.ofNullable(shard.getLong(field)).map(format::apply).orElse(UNKNOWN);
    }

    void printStrategy(JsonObject status) {
        JsonObject strategy = status.getJsonObject("strategy");
        if (strategy != null) {
            printRules(strategy);
        } else if (status.getString("role").equals("shard")) {
            out.say("This lake is the shard " + status.getString("name")
                    + ". Add members and set the strategy on the coordinator.");
        } else {
            out.say("This lake has no shards. To add one:");
            out.say("  1. Start another lake, and run there:  " + CommandName.with("shard key"));
            out.say("  2. Run here:                           " + CommandName.with("shard add NAME URL"));
        }
    }

    private void printRules(JsonObject strategy) {
        switch (strategy.getString("kind")) {
            case "hash" -> {
                out.say("Strategy: hash. New accounts are spread evenly.");
                JsonObject buckets = strategy.getJsonObject("buckets");
                for (String shard : buckets.fieldNames()) {
                    printRule(shard, TextFormat.number(buckets.getLong(shard), "bucket"));
                }
            }
            case "range" -> {
                out.say("Strategy: range. New accounts are placed by their number.");
                EditClient.objects(strategy.getJsonArray("ranges"))
                        .forEach(range -> printRule(
                                range.getString("shard"),
                                range.getLong("from")
                                        + (range.getLong("to") == null ? " and above" : " to " + range.getLong("to"))));
            }
            default -> {
                out.say("Strategy: region. New accounts are placed by their home.");
                EditClient.objects(strategy.getJsonArray("regions"))
                        .forEach(region -> printRule(region.getString("shard"), describeRegion(region)));
                Optional.ofNullable(strategy.getString("fallback"))
                        .ifPresentOrElse(
                                shard -> printRule(shard, "everywhere else"),
                                () -> out.say("  Other homes are refused, because there is no fallback."));
            }
        }
    }

    private static String describeRegion(JsonObject region) {
        List<String> parts = new ArrayList<>();
        region.getJsonArray("countries", JsonArray.of()).forEach(country -> parts.add(country.toString()));
        JsonObject area = region.getJsonObject("area");
        if (area != null) {
            parts.add(TextFormat.number(area.getJsonArray("coordinates").size(), "polygon"));
        }
        return String.join(", ", parts);
    }

    private void printRule(String shard, String rule) {
        out.say("  " + shard + ": " + rule);
    }

    void printNewStrategy(JsonObject status) {
        JsonObject strategy = status.getJsonObject("strategy");
        printRules(strategy);
        out.say("");
        suggestNextSteps(strategy);
    }

    void printAdded(String name, JsonObject status) {
        out.say("Added the shard " + name + ".");
        out.say("");
        printStatus(status);
        out.say("");
        JsonObject strategy = status.getJsonObject("strategy");
        if (isUsed(name, strategy)) {
            suggestNextSteps(strategy);
            out.say("For other strategies, see: " + CommandName.with("shard strategy --help"));
        } else {
            out.say("No rule places accounts on " + name + " yet. See: " + CommandName.with("shard strategy --help"));
        }
    }

    private void suggestNextSteps(JsonObject strategy) {
        out.say("Existing accounts stay until you rebalance. See which would move with: "
                + CommandName.with("shard plan"));
        out.say("Add a member with: " + suggestMember(strategy));
    }

    private static boolean isUsed(String name, JsonObject strategy) {
        JsonArray rules = strategy.getJsonArray("ranges", strategy.getJsonArray("regions"));
        return rules == null
                || name.equals(strategy.getString("fallback"))
                || EditClient.objects(rules).anyMatch(rule -> name.equals(rule.getString("shard")));
    }

    private static String suggestMember(JsonObject strategy) {
        return CommandName.with(
                "accounts add NAME" + (strategy.getString("kind").equals("region") ? " --home COUNTRY" : ""));
    }

    void printRemoved(String name, JsonObject status) {
        out.say("Removed the shard " + name + ". Its lake was not stopped or deleted.");
        out.say("");
        printStatus(status);
    }

    private static List<JsonObject> listShards(JsonObject status) {
        return EditClient.objects(status.getJsonArray("shards")).toList();
    }
}
