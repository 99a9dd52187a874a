package io.faultline.model.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.kernel.random.Constant;
import io.faultline.kernel.random.RandomStreams;
import io.faultline.kernel.random.Uniform;
import io.faultline.model.cluster.NodeId;

import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

/// The delays of a link depend on its name alone, however it is stored.
class LinksTest {
    private static final Route ROUTE = new Route(new Uniform(1e6, 5e6), new Constant(0), 0);

    private record Machine(int index) implements Host {
        @Override
        public NodeId id() {
            return new NodeId("n" + index);
        }

        @Override
        public String region() {
            return "";
        }

        @Override
        public boolean isUp() {
            return true;
        }

        @Override
        public int incarnation() {
            return 1;
        }
    }

    private static long delay(Links links, int from, int to, boolean isProbe) {
        var link = links.between(new Machine(from), new Machine(to), ROUTE, isProbe);
        long delay = link.drawDelay();
        links.release(link);
        return delay;
    }

    @Test
    void aLinkAmongManyDrawsAsOneAmongFew() {
        var few = new Links(new RandomStreams(1));
        var many = new Links(new RandomStreams(1));
        IntStream.range(2, 20_000).forEach(it -> delay(many, it, 0, false));

        for (int message = 0; message < 50; message++) {
            assertThat(delay(many, 0, 1, false)).isEqualTo(delay(few, 0, 1, false));
            assertThat(delay(many, 1, 0, message % 3 == 2)).isEqualTo(delay(few, 1, 0, false));
        }
    }
}
