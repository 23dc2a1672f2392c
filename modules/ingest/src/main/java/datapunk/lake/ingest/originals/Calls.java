package datapunk.lake.ingest.originals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import java.util.concurrent.CompletionException;

/** Blocking calls over the bus. */
public final class Calls {
    private Calls() {}

    /**
     * The response.
     *
     * @throws datapunk.lake.bus.FaultException when there is none
     */
    public static <Q extends BusMessage, A extends BusMessage> A ask(Bus bus, Call<Q, A> call, Q request) {
        try {
            return bus.ask(call, request)
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
