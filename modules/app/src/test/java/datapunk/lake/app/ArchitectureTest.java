package datapunk.lake.app;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import datapunk.lake.bus.BusMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The modules and what each may use. Each rule is shown to fail on a planted class that breaks it. */
class ArchitectureTest {
    private static final String ROOT = "datapunk.lake";
    private static JavaClasses lake;
    private static final JavaClasses PLANTED = new ClassFileImporter().importPackages("datapunk.lake.app.planted");

    /** Modules that each module may use; modules without an entry may use none. */
    private static final Map<String, Set<String>> MAY_USE = Map.ofEntries(
            Map.entry("model", Set.of()),
            Map.entry("sample", Set.of()),
            Map.entry("servers", Set.of()),
            Map.entry("geo", Set.of("model")),
            Map.entry("formats", Set.of("geo", "model")),
            Map.entry("timeline", Set.of("geo", "model")),
            Map.entry("bus", Set.of("geo", "model")),
            Map.entry("pg", Set.of("bus", "model")),
            Map.entry("store", Set.of("pg", "geo", "bus", "timeline", "model")),
            Map.entry("ingest", Set.of("objects", "bus", "formats", "geo", "model")),
            Map.entry("warming", Set.of()),
            Map.entry("cache", Set.of("warming", "bus", "geo", "model")),
            Map.entry("simulator", Set.of("cache", "warming", "bus", "geo", "model")),
            Map.entry("monitor", Set.of("pg", "bus", "model")),
            Map.entry("edge", Set.of("bus", "model")),
            Map.entry("embedding", Set.of("model")),
            Map.entry("search", Set.of("embedding", "timeline", "pg", "geo", "bus", "model")),
            Map.entry("indexes", Set.of("pg", "bus", "model")),
            Map.entry("alerts", Set.of("edge", "pg", "bus", "model")),
            Map.entry("media", Set.of("objects", "formats", "pg", "geo", "bus", "model")),
            Map.entry("immich", Set.of("objects", "formats", "pg", "geo", "bus", "model")),
            Map.entry("connections", Set.of("objects", "formats", "timeline", "edge", "pg", "geo", "bus", "model")),
            Map.entry("mail", Set.of("formats", "timeline", "pg", "geo", "bus", "model")),
            Map.entry("shards", Set.of("objects", "edge", "geo", "bus", "model")),
            Map.entry("mcp", Set.of("edge", "bus", "model")),
            Map.entry("web", Set.of("geo", "objects", "mcp", "edge", "bus", "model")),
            Map.entry("mqtt", Set.of("edge", "bus", "model")),
            Map.entry("pubsub", Set.of("bus", "model")),
            Map.entry("objects", Set.of("bus", "model")),
            Map.entry("backup", Set.of("objects", "store", "servers", "pg", "bus", "model")),
            Map.entry("recovery", Set.of("backup", "store", "servers", "pg", "bus", "model")),
            Map.entry("cluster", Set.of("recovery", "backup", "servers", "edge", "pg", "bus", "model")),
            Map.entry(
                    "app",
                    Set.of(
                            "model",
                            "bus",
                            "formats",
                            "geo",
                            "store",
                            "ingest",
                            "cache",
                            "monitor",
                            "edge",
                            "web",
                            "servers",
                            "sample",
                            "pg",
                            "backup",
                            "mqtt",
                            "pubsub",
                            "boot",
                            "objects",
                            "recovery",
                            "cluster",
                            "indexes",
                            "alerts",
                            "media",
                            "mail",
                            "immich",
                            "connections",
                            "shards",
                            "search",
                            "embedding")),
            Map.entry("testkit", Set.of("servers")),
            Map.entry(
                    "bench",
                    Set.of(
                            "model",
                            "geo",
                            "formats",
                            "timeline",
                            "sample",
                            "servers",
                            "cache",
                            "simulator",
                            "search",
                            "embedding",
                            "cluster",
                            "shards",
                            "recovery",
                            "pg",
                            "testkit")));

    /** The modules that answer calls, from the highest to the lowest layer. Calls only go down. */
    private static final List<String> LAYERS = List.of(
            "web",
            "shards",
            "alerts",
            "cluster",
            "indexes",
            "search",
            "mail",
            "media",
            "immich",
            "connections",
            "ingest",
            "cache",
            "backup",
            "store",
            "monitor");

    private static final Pattern ADDRESS = Pattern.compile("[a-z]+\\.[a-z]+\\.[a-z]+");

    @BeforeAll
    static void read() {
        lake = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages(ROOT);
    }

    /** The classes take a third of the heap, which later tests in this JVM need. */
    @AfterAll
    static void release() {
        lake = null;
    }

    private static String moduleOf(JavaClass type) {
        String[] parts = type.getPackageName().split("\\.");
        return parts.length > 2 ? parts[2] : "";
    }

    private static void holdsAndCanFail(ArchRule rule) {
        rule.check(lake);
        assertThrows(AssertionError.class, () -> rule.allowEmptyShould(true).check(PLANTED), rule::getDescription);
    }

    @Test
    void allModulesWereRead() {
        Set<String> modules = new TreeSet<>();
        lake.forEach(type -> modules.add(moduleOf(type)));
        assertTrue(
                modules.containsAll(Set.of(
                        "model", "bus", "formats", "store", "ingest", "warming", "cache", "simulator", "web", "app")),
                () -> "" + modules);
        assertTrue(lake.size() > 200, () -> lake.size() + " classes");
    }

    @Test
    void modulesUseOnlyTheModulesTheyMay() {
        Map<String, Set<String>> wrong = new TreeMap<>();
        for (JavaClass type : lake) {
            for (var dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = dependency.getTargetClass();
                String from = moduleOf(type);
                String to = moduleOf(target);
                boolean ours = target.getPackageName().startsWith(ROOT + ".");
                if (ours
                        && !from.equals(to)
                        && !MAY_USE.getOrDefault(from, Set.of()).contains(to)) {
                    wrong.computeIfAbsent(from + " uses " + to, k -> new TreeSet<>())
                            .add(dependency.getDescription());
                }
            }
        }
        assertEquals(Map.of(), wrong);
    }

    @Test
    void packagesAreFreeOfCycles() {
        slices().matching("datapunk.lake.(**)").should().beFreeOfCycles().check(lake);
        assertThrows(
                AssertionError.class,
                () -> slices().matching("datapunk.lake.app.planted.(*)")
                        .should()
                        .beFreeOfCycles()
                        .check(PLANTED));
    }

    /** Two threads can deadlock while they initialise classes whose constants refer to each other. */
    @Test
    void apiClassesAreFreeOfCycles() {
        holdsAndCanFail(slices().assignedFrom(new ApiClasses()).should().beFreeOfCycles());
    }

    private static final class ApiClasses implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String outermost = type.getName().replaceFirst("\\$.*", "");
            return outermost.endsWith("Api") ? SliceIdentifier.of(outermost) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "Api classes with their messages";
        }
    }

    @Test
    void onlyTheBusTouchesTheEventBusOfVertx() {
        holdsAndCanFail(noClasses()
                .that()
                .doNotHaveFullyQualifiedName("datapunk.lake.bus.Bus")
                .and()
                .resideOutsideOfPackage("datapunk.lake.bus")
                .should()
                .dependOnClassesThat()
                .haveFullyQualifiedName("io.vertx.core.eventbus.EventBus"));
    }

    @Test
    void onlyTheOwnerAnswersItsCallsAndPublishesItsTopics() {
        assertEquals(Set.of(), misplacedEndpoints(BusEndpoints.of(lake)));
        assertEquals(Set.of("store.planted"), misplacedEndpoints(BusEndpoints.of(PLANTED)));
    }

    private static Set<String> misplacedEndpoints(List<BusEndpoints.Endpoint> endpoints) {
        Set<String> strange = new TreeSet<>();
        for (BusEndpoints.Endpoint endpoint : endpoints) {
            boolean own = endpoint.providers().stream().allMatch(name -> name.startsWith(endpoint.owner() + "."));
            if (!own
                    || endpoint.providers().isEmpty()
                    || endpoint.isCall() && endpoint.providers().size() > 1) {
                strange.add(endpoint.address());
            }
        }
        return strange;
    }

    @Test
    void addressesNameOwnerNounAndVerbAndAreGivenOnce() {
        Set<String> seen = new TreeSet<>();
        for (BusEndpoints.Endpoint endpoint : BusEndpoints.of(lake)) {
            assertTrue(ADDRESS.matcher(endpoint.address()).matches(), endpoint::address);
            assertTrue(LAYERS.contains(endpoint.owner()), endpoint::address);
            assertTrue(seen.add(endpoint.address()), () -> endpoint.address() + " twice");
        }
        assertTrue(BusEndpoints.of(PLANTED).stream()
                .noneMatch(d -> ADDRESS.matcher(d.address()).matches()));
    }

    @Test
    void pomsGiveAModuleOnlyWhatItMayUse() {
        Map<String, Set<String>> wrong = new TreeMap<>();
        for (ModulePoms.ModulePom modulePom : ModulePoms.all()) {
            Set<String> extra = new TreeSet<>(modulePom.uses());
            extra.removeAll(MAY_USE.getOrDefault(modulePom.name(), Set.of()));
            if (!extra.isEmpty()) {
                wrong.put(modulePom.name(), extra);
            }
        }
        assertEquals(Map.of(), wrong);
    }

    @Test
    void messagesAreRecordsOrImmutable() {
        Set<String> classes = new TreeSet<>();
        for (JavaClass type : lake) {
            if (type.isAssignableTo(BusMessage.class) && !type.isInterface() && !type.isRecord()) {
                boolean frozen = type.getModifiers().contains(JavaModifier.FINAL)
                        && type.getFields().stream()
                                .allMatch(f -> f.getModifiers().contains(JavaModifier.FINAL));
                if (!frozen) {
                    classes.add(type.getName());
                }
            }
        }
        assertEquals(Set.of(), classes);
    }

    @Test
    void callsGoDownTheLayersOnly() {
        Map<String, Set<String>> wrong = new TreeMap<>();
        for (JavaClass type : lake) {
            int from = LAYERS.indexOf(moduleOf(type));
            for (var dependency : type.getDirectDependenciesFromSelf()) {
                String target = dependency.getTargetClass().getPackageName();
                int to = target.startsWith("datapunk.lake.bus.") ? LAYERS.indexOf(target.split("\\.")[3]) : -1;
                if (from >= 0 && to >= 0 && to < from) {
                    wrong.computeIfAbsent(type.getName(), k -> new TreeSet<>()).add(target);
                }
            }
        }
        assertEquals(Map.of(), wrong);
    }

    @Test
    void readersKnowNeitherVertxNorSql() {
        noClasses()
                .that(resideInAnyPackage(
                        "datapunk.lake.formats..",
                        "datapunk.lake.model..",
                        "datapunk.lake.geo..",
                        "datapunk.lake.cache.policy..",
                        "datapunk.lake.warming..",
                        "datapunk.lake.store.block.."))
                .and()
                .resideOutsideOfPackage("datapunk.lake.formats.sqlite")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.vertx..", "java.sql..")
                        .and(com.tngtech.archunit.base.DescribedPredicate.describe(
                                "are no SQLException", c -> !c.getSimpleName().equals("SQLException"))))
                .check(lake);
    }

    @Test
    void namesSayWhatThingsAre() {
        holdsAndCanFail(noClasses()
                .should()
                .haveNameMatching(".*(Manager|Helper|Utils?|Impl|Base|Common)")
                .orShould()
                .resideInAnyPackage("..util..", "..helper..", "..common..", "..shared..", "..misc.."));
    }

    @Test
    void everyPackageIsNullMarked() {
        holdsAndCanFail(classes()
                .that()
                .areNotAnonymousClasses()
                .should(new ArchCondition<>("lie in a @NullMarked package") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        boolean marked = type.getPackage().isAnnotatedWith(NullMarked.class);
                        events.add(
                                new SimpleConditionEvent(type, marked, type.getPackageName() + " is not @NullMarked"));
                    }
                }));
    }

    @Test
    void featureModulesExposeOneClassAndItsConfiguration() {
        Map<String, Set<String>> seen = new TreeMap<>();
        for (JavaClass type : lake) {
            boolean top = LAYERS.contains(moduleOf(type))
                    && !moduleOf(type).equals("backup") // commands use it while the server is stopped
                    && type.getPackageName().equals(ROOT + "." + moduleOf(type));
            boolean open = type.getModifiers().contains(JavaModifier.PUBLIC);
            if (top && open && !type.isNestedClass() && !type.getSimpleName().equals("package-info")) {
                seen.computeIfAbsent(moduleOf(type), k -> new TreeSet<>()).add(type.getSimpleName());
            }
        }
        seen.forEach((module, types) -> assertTrue(
                types.stream().allMatch(t -> t.endsWith("Module") || t.endsWith("Config")),
                () -> module + " " + types));
    }
}
