package datapunk.lake.media.document;

import datapunk.lake.bus.media.PendingTexts;
import datapunk.lake.media.catalogue.Catalogue;
import datapunk.lake.media.serve.FileWork;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;

/** Counts the texts that are still to come. Every search asks, so it takes a thread only if scans are waiting. */
record PendingTextCounter(Catalogue catalogue, OcrSettings settings, ExecutorService threads) {
    private record Group(ObservationKind kind, boolean isScan, long files) {}

    Future<PendingTexts> count(Owner owner, boolean hasFailed) {
        return catalogue
                .query(
                        "texts_pending",
                        row -> new Group(
                                ObservationKind.of(row.getString(0)).orElseThrow(), row.getBoolean(1), row.getLong(2)),
                        owner.shard())
                .compose(groups -> dropUnreadableScans(owner, groups))
                .map(groups ->
                        new PendingTexts(addUp(groups, false), addUp(groups, true), hasFailed && !groups.isEmpty()));
    }

    /** Text recognition can be on although Tesseract or its languages have been removed. */
    private Future<List<Group>> dropUnreadableScans(Owner owner, List<Group> groups) {
        if (groups.stream().noneMatch(Group::isScan)) {
            return Future.succeededFuture(groups);
        }
        return FileWork.run(
                threads,
                () -> settings.findActive(owner, false).isEmpty()
                        ? groups.stream().filter(group -> !group.isScan()).toList()
                        : groups);
    }

    private static Map<ObservationKind, Long> addUp(List<Group> groups, boolean ofScans) {
        return groups.stream()
                .filter(group -> group.isScan() == ofScans)
                .collect(Collectors.toUnmodifiableMap(Group::kind, Group::files, Long::sum));
    }
}
