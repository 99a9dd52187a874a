package sun.nio.ch;

import io.faultline.jdk.InPlaceOf;

import jdk.internal.misc.InnocuousThread;

import java.io.IOException;
import java.util.concurrent.ExecutorService;

/// Gives each simulated program its own default channel group and thread pool for asynchronous NIO
/// channels, which the JDK would share across the JVM.
public final class AsynchronousCalls {

    private EPollPort port;
    private ExecutorService fileExecutor;
    private int threadCount;

    AsynchronousCalls() {
        // Most programs open no such channel, so the threads start lazily.
    }

    /// Returns the calling program's instance; null outside a program.
    private static AsynchronousCalls current() {
        var own = Descriptors.own();
        return own == null ? null : own.asynchronousCalls();
    }

    @InPlaceOf(LinuxAsynchronousChannelProvider.class)
    public static EPollPort defaultEventPort(LinuxAsynchronousChannelProvider provider)
            throws IOException {
        var own = current();
        if (own == null) {
            return provider.defaultEventPort();
        }
        if (own.port == null) {
            own.port = new EPollPort(provider, ThreadPool.createDefault());
            own.port.start();
        }
        return own.port;
    }

    @InPlaceOf(SimpleAsynchronousFileChannelImpl.DefaultExecutorHolder.class)
    public static ExecutorService defaultExecutor() {
        var own = current();
        if (own == null) {
            return SimpleAsynchronousFileChannelImpl.DefaultExecutorHolder.defaultExecutor;
        }
        if (own.fileExecutor == null) {
            own.fileExecutor = ThreadPool.createDefault().executor();
        }
        return own.fileExecutor;
    }

    @InPlaceOf(value = InnocuousThread.class, in = "sun.nio.ch.ThreadPool")
    public static Thread newThread(Runnable task) {
        var own = current();
        return own == null
                ? InnocuousThread.newThread(task)
                : new ProgramThread(task, "InnocuousThread-" + ++own.threadCount);
    }
}
