package datapunk.lake.cluster.spec;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;

/** Reads a cluster file. Names, addresses and paths are restricted so that no generated file needs to escape them. */
public final class ClusterFile {
    /** The usual name of the file. */
    public static final String NAME = "cluster.yml";

    /** An absolute path that needs no quoting in any configuration format. */
    public static final String PLAIN_PATH = "(/[\\w.@+-]+)+/?";

    private static final int MAX_BYTES = 65_536;
    private static final String IDENTIFIER = "[a-z][a-z0-9-]{0,39}";
    private static final String IDENTIFIER_HINT =
            "up to 40 lower-case letters, digits and hyphens, starting with a letter";
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";

    private ClusterFile() {}

    /** The cluster that a file describes, or an exception that says what to change. */
    public static ClusterSpec read(Path file) {
        try {
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                throw new ClusterException("not a cluster file. Expected a YAML file of at most 64 KiB.");
            }
            return parse(Files.readString(file));
        } catch (CharacterCodingException e) {
            throw new ClusterException(file + " is not UTF-8 text. Save it as UTF-8.", e);
        } catch (IOException e) {
            throw new ClusterException("Cannot read " + file + ". Run the command as a user who may read it.", e);
        } catch (ClusterException e) {
            throw new ClusterException(file + ": " + e.getMessage(), e);
        }
    }

    /** The cluster that this text describes, or an exception that says what to change. */
    public static ClusterSpec parse(String text) {
        Section top = new Section(compose(text))
                .only(
                        "name",
                        "durability",
                        "hosts",
                        "first-port",
                        "postgresql",
                        "patroni",
                        "dcs",
                        "lake-home",
                        "archive",
                        "parameters",
                        "settings");
        String durability = top.value("durability", "quorum|available", "quorum or available")
                .orElse("quorum");
        var spec = new ClusterSpec(
                top.value("name", IDENTIFIER, IDENTIFIER_HINT).orElse("lake"),
                Durability.valueOf(durability.toUpperCase(Locale.ROOT)),
                top.list("hosts").orElse(List.of()).stream()
                        .map(ClusterFile::host)
                        .toList(),
                Integer.parseInt(top.value("first-port", "[1-9][0-9]{3,4}", "a number from 1024 to 65529")
                        .orElse("7400")),
                software(top),
                top.value(
                        "archive",
                        PLAIN_PATH + "|s3://[a-z0-9][a-z0-9.-]+(" + PLAIN_PATH + ")?",
                        "the absolute path of a shared folder or s3://BUCKET/PATH, without spaces"),
                top.map("parameters", "[a-z][a-z0-9_.]*", "a PostgreSQL parameter in lower case"),
                settings(top));
        ClusterRules.check(spec);
        return spec;
    }

    private static Node compose(String text) {
        try {
            Node root = new Yaml().compose(new StringReader(text));
            if (root == null) {
                throw new ClusterException("the file is empty. List the machines under \"hosts\".");
            }
            return root;
        } catch (MarkedYAMLException e) { // its message would quote the line, which may hold a secret
            throw new ClusterException(
                    "line " + (e.getProblemMark().getLine() + 1) + ": invalid YAML (" + e.getProblem() + ").", e);
        } catch (YAMLException e) {
            throw new ClusterException("invalid YAML (" + e.getMessage() + ").", e);
        }
    }

    private static Software software(Section top) {
        return new Software(
                Integer.parseInt(top.value("postgresql", "1[5-9]|[2-9][0-9]", "a major version of 15 or later")
                        .orElse("15")),
                top.value("patroni", "([3-9]|[1-9][0-9])(\\.[0-9]{1,3}){2}", "a version of 3.0.0 or later")
                        .orElse("3.0.2"),
                top.value("dcs", "etcd|etcd3", "etcd or etcd3").orElse("etcd").equals("etcd3"),
                top.value("lake-home", PLAIN_PATH, "an absolute path without spaces")
                        .orElse("/opt/datapunk-lake"));
    }

    private static Host host(Node node) {
        Section host = new Section(node).only("name", "address", "runs", "settings");
        Set<Role> roles = host.values("runs", "database|etcd|lake", "database, etcd or lake")
                .map(names -> names.stream()
                        .map(name -> Role.valueOf(name.toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet()))
                .orElse(Set.of(Role.values()));
        return new Host(
                host.required("name", IDENTIFIER, IDENTIFIER_HINT),
                host.required(
                        "address",
                        "(?!0\\.)" + OCTET + "(\\." + OCTET + "){3}",
                        "the host's fixed IPv4 address, such as 192.168.1.11"),
                roles,
                settings(host));
    }

    private static Map<String, String> settings(Section section) {
        return section.map("settings", "lake(\\.[a-z0-9]+)+", "a setting such as lake.port");
    }
}
