package io.faultline.model.runtime.net;

import static io.faultline.model.runtime.net.Hosts.FIRST;
import static io.faultline.model.runtime.net.Hosts.printed;
import static io.faultline.model.runtime.net.Hosts.program;
import static io.faultline.model.runtime.net.Hosts.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.faultline.model.TestRun;
import io.faultline.model.fault.Kill;

import org.junit.jupiter.api.Test;

import java.rmi.Remote;
import java.rmi.RemoteException;
import java.rmi.registry.LocateRegistry;
import java.rmi.server.UnicastRemoteObject;

/// RMI and JMX work between simulated hosts.
class RemoteObjectsTest {

    public interface Counter extends Remote {
        int next() throws RemoteException;
    }

    static class CounterServer implements Counter {
        private int count;

        @Override
        public int next() {
            return ++count;
        }

        public static void main(String[] args) throws RemoteException {
            LocateRegistry.createRegistry(1099)
                    .rebind("counter", UnicastRemoteObject.exportObject(new CounterServer(), 0));
        }
    }

    static class CounterClient {
        public static void main(String[] args) throws Exception {
            Thread.sleep(1000);
            var counter = (Counter) LocateRegistry.getRegistry("n0").lookup("counter");
            System.out.println(counter.next() + " " + counter.next());
            Thread.sleep(2000);
            try {
                counter.next();
            } catch (RemoteException _) {
                counter = (Counter) LocateRegistry.getRegistry("n0").lookup("counter");
            }
            System.out.println(counter.next());
            System.out.println(counter);
        }
    }

    private static TestRun counting() {
        return run(program("n0", CounterServer.class), program("n1", CounterClient.class))
                .during(1500, 2000, new Kill(FIRST))
                .until(5000);
    }

    @Test
    void remoteObjectsBelongToTheirProcessAndRunsRepeat() {
        var first = counting();
        assertThat(printed(first)).hasSize(3).startsWith("1 2", "1");
        assertThat(counting().simulation().fingerprint())
                .isEqualTo(first.simulation().fingerprint());
    }
}
