package datapunk.lake.bench.timeline;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bench.timeline.NetworkFitter.Example;
import datapunk.lake.timeline.mode.Network;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkFitterTest {
    /** Exclusive or, on inputs of very different scale: no linear model can learn it. */
    private static final List<Example> EXAMPLES = List.of(
            new Example(new double[] {100, 0}, new boolean[] {true, false}, 1),
            new Example(new double[] {300, 1}, new boolean[] {true, false}, 1),
            new Example(new double[] {100, 1}, new boolean[] {false, true}, 1),
            new Example(new double[] {300, 0}, new boolean[] {false, true}, 1));

    @Test
    void learnsANonLinearRuleReproducibly() {
        Network network = NetworkFitter.fit(EXAMPLES, 8, 20_000, 1);
        for (Example example : EXAMPLES) {
            assertTrue(network.costs(example.features())[example.right()[0] ? 0 : 1] < 0.1);
        }
        assertEquals(network.text(), NetworkFitter.fit(EXAMPLES, 8, 20_000, 1).text());
        double[] input = {180, 0.3};
        assertArrayEquals(
                network.costs(input), Network.mean(List.of(network, network)).costs(input), 1e-9);
    }
}
