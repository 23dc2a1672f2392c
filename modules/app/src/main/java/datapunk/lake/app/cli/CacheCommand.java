package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.LakeClient;
import datapunk.lake.app.client.RegionArguments;
import datapunk.lake.app.output.CacheText;
import datapunk.lake.app.output.Terminal;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Shows the cache, changes it, and says why an answer is cached. */
@Command(
        name = "cache",
        description = "Show cache statistics, change cache settings, or explain why a result is cached.",
        synopsisSubcommandLabel = "[COMMAND]")
final class CacheCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Override
    public Integer call() {
        return print(options, LakeClient::cache, CacheText::lines);
    }

    @Command(
            name = "set",
            description = {
                "Change a cache region until the next restart. Cached results are kept if they fit the new"
                        + " size limit.",
                "Example: ${sys:lake.command:-./lake} cache set tiles policy=lru bytes=64m ttl=6h"
            })
    int set(
            @Mixin GlobalOptions options,
            @Parameters(index = "0", paramLabel = "REGION", description = "tiles or queries.") String region,
            @Parameters(
                            index = "1..*",
                            arity = "1..*",
                            paramLabel = "FIELD=VALUE",
                            description = "policy, bytes (64m), ttl (90s, 10m, 6h, 1d or 0), level, redis, warming.")
                    List<String> changes) {
        JsonObject change;
        try {
            change = RegionArguments.of(changes);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        return print(options, lake -> lake.configureRegion(region, change), CacheText::region);
    }

    @Command(name = "warming", description = "Turn cache warming on or off until the next restart.")
    int warming(
            @Mixin GlobalOptions options,
            @Parameters(
                            arity = "1",
                            paramLabel = "on|off",
                            description = "on or off.",
                            converter = OnOff.Converter.class)
                    OnOff onOff) {
        return print(options, lake -> lake.switchWarmer(onOff == OnOff.ON), CacheText::warmer);
    }

    @Command(name = "why", description = "Explain why a query result is or is not cached.")
    int why(
            @Mixin GlobalOptions options,
            @Parameters(
                            paramLabel = "PATH",
                            description = "API path of the query, such as /api/tiles/5/16/10.mvt or /api/summary.")
                    String path) {
        return print(options, lake -> lake.whyCached(path), CacheText::why);
    }

    /** A switch on the command line. */
    enum OnOff {
        ON,
        OFF;

        static final class Converter implements ITypeConverter<OnOff> {
            @Override
            public OnOff convert(String text) {
                return switch (text) {
                    case "on" -> ON;
                    case "off" -> OFF;
                    default -> throw new TypeConversionException("expected on or off, but got \"" + text + "\"");
                };
            }
        }
    }

    private static int print(
            GlobalOptions options,
            Function<LakeClient, JsonObject> question,
            BiFunction<JsonObject, Integer, List<String>> text) {
        try (var lake = options.requireRunning()) {
            JsonObject answer = question.apply(lake);
            if (options.json) {
                System.out.println(answer.encode());
            } else {
                Terminal out = options.terminal();
                text.apply(answer, out.width()).forEach(out::say);
            }
        }
        return 0;
    }
}
