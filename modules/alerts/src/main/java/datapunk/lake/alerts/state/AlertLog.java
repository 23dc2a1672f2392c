package datapunk.lake.alerts.state;

import java.util.List;

/** Alerts that several processes share. Each change succeeds in at most one of them. Calls block. */
public interface AlertLog {
    /** The active and the recently resolved alerts, oldest first. */
    List<Alert> read();

    /** Adds an alert, unless one with its rule and subject is active. */
    boolean add(Alert alert);

    /** Stores the next version of an alert, unless another process has changed it. */
    boolean replace(Alert next);
}
