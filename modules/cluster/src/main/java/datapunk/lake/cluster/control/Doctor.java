package datapunk.lake.cluster.control;

import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.cluster.client.ClusterClient;
import datapunk.lake.cluster.setup.PatroniConfig;
import datapunk.lake.cluster.setup.Secrets;
import datapunk.lake.cluster.spec.ClusterRules;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import datapunk.lake.cluster.spec.Role;
import datapunk.lake.cluster.spec.Software;
import datapunk.lake.cluster.status.Assessment;
import datapunk.lake.cluster.status.Observation;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Checks a running cluster: its status, and what the status does not show. */
public final class Doctor {
    private static final Duration RENEWAL = Duration.ofDays(90);
    private static final String UPDATE = "Run cluster init, then install.sh on every host.";

    private final ClusterClient client;
    private final ClusterSpec spec;
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> advice = new ArrayList<>();

    private Doctor(ClusterClient client) {
        this.client = client;
        this.spec = client.spec();
    }

    /**
     * The result of the checks.
     *
     * @param problems what endangers data or availability now
     * @param advice what an operator may have chosen on purpose
     */
    public record Findings(List<Problem> problems, List<Problem> advice) {}

    /** Runs all checks. Blocks. */
    public static Findings examine(ClusterClient client) throws IOException {
        var doctor = new Doctor(client);
        Observation seen = Observation.take(client);
        doctor.problems.addAll(new Assessment(seen).status().problems());
        EtcdMembers.find(client).ifPresent(etcd -> doctor.etcd(etcd.list().size()));
        seen.anyPatroni().ifPresent(doctor::members);
        doctor.configuration(seen);
        doctor.editedFile(seen);
        doctor.certificate();
        doctor.choices();
        return new Findings(List.copyOf(doctor.problems), List.copyOf(doctor.advice));
    }

    private void etcd(int members) {
        if (members % 2 == 0) {
            problems.add(new Problem(
                    "etcd-even",
                    "",
                    ClusterRules.evenMembers(members) + " Add one with: " + CommandName.with("cluster add-node HOST")));
        }
    }

    private void members(Host through) {
        for (JsonObject member : client.listMembers(through)) {
            String name = member.getString("name");
            if (spec.hosts().stream().noneMatch(host -> host.name().equals(name))) {
                problems.add(new Problem(
                        "unknown-host",
                        name,
                        "Host " + name + " can become the primary, but is not in this copy of the cluster file. "
                                + UPDATE));
            }
        }
    }

    private void configuration(Observation seen) {
        JsonObject wanted = PatroniConfig.shared(spec);
        seen.config().ifPresent(config -> {
            JsonObject actual = config.copy();
            actual.remove("pause");
            if (!actual.equals(wanted)) {
                advice.add(new Problem(
                        "configuration-differs",
                        "",
                        "Patroni's shared configuration differs from the cluster file. To replace it, run: "
                                + CommandName.with("cluster apply")));
            }
        });
        for (Observation.Answers answers : seen.hosts()) {
            if (answers.patroni().getBoolean("pending_restart", false)) {
                String name = answers.host().name();
                advice.add(new Problem(
                        "pending-restart",
                        name,
                        "PostgreSQL on " + name + " needs a restart for changed parameters. Run there, the primary"
                                + " last: sudo systemctl restart lake-cluster-patroni"));
            }
        }
    }

    /** Only a host itself can see edits of its own {@code patroni.yml}. */
    private void editedFile(Observation seen) throws IOException {
        Path file = client.folder().resolve("patroni.yml");
        String text = Files.exists(file) ? Files.readString(file) : "";
        if (Pattern.compile("(?m)^[^#\n]*synchronous_standby_names")
                .matcher(text)
                .find()) {
            problems.add(
                    new Problem("standby-names", "", ClusterRules.HAND_SET_STANDBYS + " Remove it from " + file + "."));
        }
        if (!spec.software().etcd3() && text.lines().anyMatch(line -> line.startsWith("etcd3:"))) {
            seen.hosts().stream()
                    .map(Observation.Answers::patroniVersion)
                    .filter(version -> !version.isEmpty() && !Software.isSafeWithEtcd3(version))
                    .findFirst()
                    .ifPresent(version -> problems.add(new Problem(
                            "patroni-etcd3",
                            "",
                            file + " was edited. " + Software.etcd3Problem(version) + " " + UPDATE)));
        }
    }

    private void certificate() throws IOException {
        Path file = Secrets.in(client.folder()).identity();
        try (var in = Files.newInputStream(file)) {
            var certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            Instant end = certificate.getNotAfter().toInstant();
            if (end.isBefore(Instant.now().plus(RENEWAL))) {
                problems.add(new Problem("certificate", "", "The certificates expire on " + end + ". " + UPDATE));
            }
        } catch (CertificateException _) {
            problems.add(new Problem("certificate", "", file + " is damaged. " + UPDATE));
        }
    }

    private void choices() {
        if (spec.hosts(Role.LAKE).stream()
                .anyMatch(host -> spec.settings(host)
                        .getOrDefault("lake.originals.url", "")
                        .isEmpty())) {
            advice.add(new Problem(
                    "originals-local",
                    "",
                    "Uploaded files stay on the host that received them, and are lost with it. Set lake.originals.url"
                            + " under \"settings\" to a bucket or a shared folder."));
        }
        if (spec.archive().isEmpty()) {
            advice.add(new Problem(
                    "no-archive",
                    "",
                    "Replication also copies mistakes. Set \"archive\" to be able to restore to a point in time."));
        }
    }
}
