package datapunk.lake.app.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.app.SourceFiles;
import datapunk.lake.monitor.metrics.MetricCatalogue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricCatalogueTest {
    private static final Pattern NAME = Pattern.compile("(?:Metric\\.of|new Metric)\\(\\s*\"(lake_\\w+)\",");

    /** Covers the metrics of optional features, which no single running lake has. */
    @Test
    void everyMetricThatTheSourceNamesIsInTheCatalogue() throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.walk(SourceFiles.MODULES)) {
            for (Path file : files.filter(path -> path.toString().matches(".*/src/main/java/.*\\.java"))
                    .toList()) {
                NAME.matcher(Files.readString(file)).results().forEach(name -> names.add(name.group(1)));
            }
        }
        assertTrue(names.contains("lake_cluster_copies"), names::toString);
        names.removeAll(MetricCatalogue.ENTRIES.keySet());
        assertEquals(Set.of(), names);
    }
}
