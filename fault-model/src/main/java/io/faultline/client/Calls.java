package io.faultline.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Logs a test client's operations to standard output, as the history that Faultline checks for
/// consistency. Each call prints an invocation line, `call 7: write x 3`, and a completion line,
/// such as `call 7 returned`.
public final class Calls {

    private static final int INCARNATION_ID_RADIX = 36;
    private static final int INCARNATION_ID_BOUND =
            INCARNATION_ID_RADIX
                    * INCARNATION_ID_RADIX
                    * INCARNATION_ID_RADIX
                    * INCARNATION_ID_RADIX;
    private static final AtomicInteger CALL_COUNTER = new AtomicInteger();

    private Calls() {}

    /// Makes a call, and logs its invocation and outcome.
    ///
    /// @param what the operation, its object and its argument, such as `write x 3`
    /// @param call returns when the service has responded; a call that throws may have had an
    ///   effect, unless it throws [RefusedException]
    /// @return whether the service has responded
    public static boolean make(String what, Callable<String> call) throws InterruptedException {
        int number = CALL_COUNTER.incrementAndGet();
        System.out.println("call " + number + ": " + what);
        try {
            var result = call.call();
            System.out.println(("call " + number + " returned " + result).stripTrailing());
            return true;
        } catch (InterruptedException e) {
            throw e;
        } catch (RefusedException e) {
            System.out.println("call " + number + " was refused: " + e.getMessage());
            return false;
        } catch (Exception e) {
            System.out.println("call " + number + " has no answer: " + e);
            return false;
        }
    }

    /// Returns a name for this incarnation of the client, to keep its written values unique.
    static String newIncarnationName() {
        var start =
                Integer.toString(
                        ThreadLocalRandom.current().nextInt(INCARNATION_ID_BOUND),
                        INCARNATION_ID_RADIX);
        try {
            return InetAddress.getLocalHost().getHostName() + "-" + start;
        } catch (UnknownHostException e) {
            return "client-" + start;
        }
    }
}
