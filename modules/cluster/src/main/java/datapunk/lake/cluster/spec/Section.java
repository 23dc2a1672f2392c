package datapunk.lake.cluster.spec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** A YAML mapping whose values are read as written, so that {@code off} and {@code 4.10} stay text. */
final class Section {
    private final Node node;
    private final Map<String, NodeTuple> entries = new LinkedHashMap<>();

    Section(Node node) {
        this.node = node;
        if (!(node instanceof MappingNode mapping)) {
            throw invalid(node, "expected lines of the form \"key: value\".");
        }
        for (NodeTuple entry : mapping.getValue()) {
            String key = text(entry.getKeyNode());
            if (entries.put(key, entry) != null) {
                throw invalid(entry.getKeyNode(), "\"" + key + "\" is set twice. Remove one.");
            }
        }
    }

    /** Refuses all other keys. */
    Section only(String... keys) {
        entries.forEach((key, entry) -> {
            if (!List.of(keys).contains(key)) {
                throw invalid(entry.getKeyNode(), "unknown key \"" + key + "\". Use " + String.join(", ", keys) + ".");
            }
        });
        return this;
    }

    /** A value that must match a pattern, which {@code expected} describes. */
    Optional<String> value(String key, String pattern, String expected) {
        return node(key).map(value -> checked(value, key, pattern, expected));
    }

    String required(String key, String pattern, String expected) {
        return value(key, pattern, expected)
                .orElseThrow(() -> invalid(node, "\"" + key + "\" is missing. Use " + expected + "."));
    }

    Optional<List<Node>> list(String key) {
        return node(key).map(value -> {
            if (value instanceof SequenceNode list) {
                return list.getValue();
            }
            throw invalid(value, "\"" + key + "\" must be a list.");
        });
    }

    /** A list of values that match a pattern. */
    Optional<List<String>> values(String key, String pattern, String expected) {
        return list(key).map(items -> {
            List<String> values = new ArrayList<>();
            items.forEach(item -> values.add(checked(item, key, pattern, expected)));
            return values;
        });
    }

    /** A mapping from keys that match a pattern to single lines of text. */
    Map<String, String> map(String key, String keyPattern, String expected) {
        Map<String, String> map = new LinkedHashMap<>();
        node(key)
                .map(Section::new)
                .ifPresent(section -> section.entries.forEach((name, entry) -> map.put(
                        checked(entry.getKeyNode(), "name in " + key, keyPattern, expected),
                        text(entry.getValueNode()))));
        return map;
    }

    private Optional<Node> node(String key) {
        return Optional.ofNullable(entries.get(key)).map(NodeTuple::getValueNode);
    }

    private static String checked(Node value, String what, String pattern, String expected) {
        String text = text(value);
        if (!text.matches(pattern)) {
            throw invalid(value, "invalid " + what + " \"" + text + "\". Use " + expected + ".");
        }
        return text;
    }

    private static String text(Node value) {
        if (value instanceof ScalarNode scalar && scalar.getValue().chars().noneMatch(Character::isISOControl)) {
            return scalar.getValue();
        }
        throw invalid(value, "expected a single line of text.");
    }

    private static ClusterException invalid(Node where, String problem) {
        return new ClusterException("line " + (where.getStartMark().getLine() + 1) + ": " + problem);
    }
}
