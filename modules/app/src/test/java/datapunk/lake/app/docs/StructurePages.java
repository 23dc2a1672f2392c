package datapunk.lake.app.docs;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import datapunk.lake.app.BusEndpoints;
import datapunk.lake.app.BusEndpoints.Endpoint;
import datapunk.lake.app.MarkdownText;
import datapunk.lake.app.ModulePoms;
import datapunk.lake.app.ModulePoms.ModulePom;
import datapunk.lake.ingest.pipeline.Pipeline;
import datapunk.lake.ingest.pipeline.RecordStages;
import datapunk.lake.ingest.pipeline.Stage;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The pages about modules, bus and pipeline, generated from the POMs and the compiled classes. */
final class StructurePages {
    private StructurePages() {}

    static String modules() {
        List<ModulePom> modules = ModulePoms.all();
        Map<String, Set<String>> uses = modules.stream().collect(Collectors.toMap(ModulePom::name, ModulePom::uses));
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Modules

                An arrow points to a module's dependency. Dependencies that follow from other arrows are omitted,
                as are test dependencies and `bench`. `ArchitectureTest` enforces the graph.

                ```mermaid
                flowchart TD
                  accTitle: Module dependencies
                """);
        for (ModulePom module : modules) {
            for (String used : module.uses()) {
                if (!module.name().equals("bench")
                        && module.uses().stream().noneMatch(other -> reaches(other, used, uses))) {
                    page.append("  " + module.name() + " --> " + used + "\n");
                }
            }
        }
        page.append("```\n\n");
        modules.forEach(module -> page.append(MarkdownText.item(
                "[%s](../../modules/%s/README.md): %s".formatted(module.name(), module.name(), module.description()))));
        return page.toString();
    }

    private static boolean reaches(String from, String to, Map<String, Set<String>> uses) {
        return uses.get(from).stream().anyMatch(next -> next.equals(to) || reaches(next, to, uses));
    }

    static String bus(JavaClasses classes) {
        List<Endpoint> endpoints = BusEndpoints.of(classes);
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Event bus reference

                A **call** is a request with one response and a deadline; only its owner handles it. A **topic** is
                published by its owner to all subscribers. Each constant's Javadoc describes its meaning.

                Solid arrows show how many different calls a module makes to another. Dotted arrows are topics.
                `bus` stands for client classes that several modules share.

                ```mermaid
                ---
                config:
                  layout: elk
                ---
                flowchart TD
                  accTitle: Calls and topics between modules
                """);
        Map<String, Integer> arrows = new TreeMap<>();
        endpoints.forEach(endpoint -> endpoint.consumers().stream()
                .map(name -> name.substring(0, name.indexOf('.')))
                .distinct()
                .filter(module -> !module.equals(endpoint.owner()))
                .map(module -> endpoint.isCall()
                        ? module + " -->|%d| " + endpoint.owner()
                        : endpoint.owner() + " -.->|%d| " + module)
                .forEach(arrow -> arrows.merge(arrow, 1, Integer::sum)));
        arrows.forEach((arrow, count) -> page.append("  " + arrow.formatted(count) + "\n"));
        page.append("```\n");
        for (String owner : endpoints.stream().map(Endpoint::owner).distinct().toList()) {
            page.append("\n## " + owner + "\n\n");
            endpoints.stream()
                    .filter(e -> e.owner().equals(owner))
                    .forEach(e -> page.append(MarkdownText.item(entry(e))));
        }
        return page.toString();
    }

    private static String entry(Endpoint endpoint) {
        String head = "**" + endpoint.constant() + "** (`" + endpoint.address() + "`): `"
                + String.join("` → `", endpoint.types()) + "`";
        return head
                + endpoint.deadline()
                        .map(deadline -> " within " + deadline.toSeconds() + " s. Handled by %s. Called by %s.")
                        .orElse(", a topic. Published by %s. Subscribers: %s.")
                        .formatted(names(endpoint.providers()), names(endpoint.consumers()));
    }

    private static String names(Collection<String> classes) {
        return classes.isEmpty() ? "none" : "`" + String.join("`, `", classes).replace('$', '.') + "`";
    }

    /** In {@link Pipeline} and {@link RecordStages}, a stage and its call are named on the same line. */
    static String pipeline(JavaClasses classes) {
        Map<String, Endpoint> calls =
                BusEndpoints.of(classes).stream().collect(Collectors.toMap(Endpoint::constant, e -> e));
        Set<JavaFieldAccess> accesses =
                new HashSet<>(classes.get(Pipeline.class).getFieldAccessesFromSelf());
        accesses.addAll(classes.get(RecordStages.class).getFieldAccessesFromSelf());
        Map<Stage, Endpoint> stages = new EnumMap<>(Stage.class);
        for (JavaFieldAccess stage : accesses) {
            for (JavaFieldAccess call : accesses) {
                Endpoint endpoint = calls.get(call.getTargetOwner().getSimpleName() + "." + call.getName());
                if (endpoint != null
                        && stage.getTargetOwner().isEquivalentTo(Stage.class)
                        && stage.getOriginOwner().equals(call.getOriginOwner())
                        && stage.getLineNumber() == call.getLineNumber()) {
                    stages.put(Stage.valueOf(stage.getName()), endpoint);
                }
            }
        }
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Import pipeline

                The stages of an import, named as in metrics, with the class that runs each stage and the message it
                receives. The [architecture](architecture.md#import-pipeline) explains them. Live messages
                pass through the same validation, transformation and enrichment, without the bus.

                ```mermaid
                flowchart TD
                  accTitle: Stages of an import
                """);
        String previous = Stage.READ.code();
        for (Map.Entry<Stage, Endpoint> stage : stages.entrySet()) {
            String code = stage.getKey().code();
            String handler = stage.getValue().providers().first().replaceAll(".*\\.", "");
            page.append("  %s -->|%s| %s[\"%s<br>%s\"]\n"
                    .formatted(previous, stage.getValue().types().getFirst(), code, code, handler));
            previous = code;
        }
        return page + "```\n";
    }
}
