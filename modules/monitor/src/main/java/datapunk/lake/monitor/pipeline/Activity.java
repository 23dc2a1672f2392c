package datapunk.lake.monitor.pipeline;

import datapunk.lake.bus.monitor.PipelineApi.Figures;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What all stages did in some time, in the order of {@link StageCounters#STAGES}. */
record Activity(List<Figures> stages) {
    static final Activity NONE = of(_ -> Figures.NONE);

    /** Size when it is written. */
    static final int BYTES = StageCounters.STAGES.size() * 5 * Long.BYTES;

    static Activity of(IntFunction<Figures> stage) {
        return new Activity(
                IntStream.range(0, StageCounters.STAGES.size()).mapToObj(stage).toList());
    }

    static Activity read(ByteBuffer in) {
        return of(_ -> new Figures(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong()));
    }

    void write(ByteBuffer out) {
        for (Figures f : stages) {
            out.putLong(f.records())
                    .putLong(f.rejects())
                    .putLong(f.batches())
                    .putLong(f.micros())
                    .putLong(f.queue());
        }
    }

    Figures get(int stage) {
        return stages.get(stage);
    }

    Activity plus(Activity other) {
        return of(i -> get(i).plus(other.get(i)));
    }

    boolean isIdle() {
        return equals(NONE);
    }
}
