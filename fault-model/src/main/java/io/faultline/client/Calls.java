package io.faultline.client;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Tells what a client asks of a service and what comes back, in lines that Faultline judges: `call
/// 7: write x 3`, `call 7 returned`.
public final class Calls {

    private static final int RADIX = 36;
    private static final int STARTS = RADIX * RADIX * RADIX * RADIX;
    private static final AtomicInteger COUNT = new AtomicInteger();

    private Calls() {}

    /// Makes a call, and tells it.
    ///
    /// @param what an operation, its object, and what it takes, such as `write x 3`
    /// @param call returns when the service has answered; a call that throws may have had an
    ///   effect, unless it throws [RefusedException]
    /// @return whether the service has answered
    public static boolean make(String what, Callable<String> call) throws InterruptedException {
        int number = COUNT.incrementAndGet();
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

    /// A name for this start of a client: what it writes must not have been written before.
    static String newName() {
        var start = Integer.toString(ThreadLocalRandom.current().nextInt(STARTS), RADIX);
        try {
            return InetAddress.getLocalHost().getHostName() + "-" + start;
        } catch (UnknownHostException e) {
            return "client-" + start;
        }
    }
}
