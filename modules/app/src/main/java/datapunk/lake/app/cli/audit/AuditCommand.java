package datapunk.lake.app.cli.audit;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.AuditClient;
import datapunk.lake.bus.store.audit.AuditAction.Category;
import datapunk.lake.bus.store.audit.AuditCode;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the audit log of an account. */
@Command(name = "audit", description = "Show the audit log of sign-ins, keys, exports, deletions and administration.")
public final class AuditCommand implements Callable<Integer> {
    private static final String CATEGORIES = "sign-ins, failures, access, exports, deletions, administration or llm";
    private static final int MAX_LIMIT = 1000;

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Option(names = "--category", paramLabel = "NAME", description = "Show only " + CATEGORIES + ".")
    private @Nullable String category;

    @Option(names = "--limit", paramLabel = "N", description = "Show the newest N entries, up to 1000. Default: 50.")
    private int limit = 50;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Continue where an earlier listing ended.")
    private @Nullable String after;

    @Override
    public Integer call() {
        if (category != null && AuditCode.find(Category.values(), category).isEmpty()) {
            throw new UsageException("Unknown category \"" + category + "\". Use " + CATEGORIES + ".");
        }
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new UsageException("Invalid --limit \"" + limit + "\". Use 1 to " + MAX_LIMIT + ".");
        }
        try (var lake = options.requireRunning()) {
            JsonObject page =
                    new AuditClient(lake).list(Optional.ofNullable(category), Optional.ofNullable(after), limit);
            if (options.json) {
                System.out.println(page.encode());
            } else {
                AuditText.format(page, ZoneId.systemDefault()).forEach(options.terminal()::say);
            }
            return 0;
        }
    }
}
