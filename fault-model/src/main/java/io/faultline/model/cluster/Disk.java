package io.faultline.model.cluster;

import io.faultline.kernel.Simulation;
import io.faultline.kernel.Timer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// The disk of a node: it writes and reads one thing after another, may be slow, and may do it
/// wrong. It goes on while the node is paused.
public final class Disk {

    private final Server server;
    private final List<Transfer> transfers = new ArrayList<>();
    private final List<Slowdown> slowdowns = new ArrayList<>();
    private final Map<Defect, List<Runnable>> defects = new EnumMap<>(Defect.class);
    private final List<Runnable> errorWatchers = new ArrayList<>(0);

    Disk(Simulation simulation) {
        this.server = new Server(simulation);
    }

    /// What a disk may do wrong.
    public enum Defect {
        /// What it has to do ends with an error.
        ERROR,
        /// What it writes cannot be read again, which shows at the next attempt.
        CORRUPTION,
        /// It has no room for anything more: what it has to write ends with an error.
        FULL
    }

    /// Something that is written or read.
    public static final class Transfer {
        private final boolean writes;
        private Timer timer;
        private boolean failed;
        private boolean corrupt;

        /// @param writes whether it is written, and not read
        public Transfer(boolean writes) {
            this.writes = writes;
        }

        /// Whether it has ended with an error.
        public boolean hasFailed() {
            return failed;
        }

        /// Whether what was written cannot be read again.
        public boolean isCorrupt() {
            return corrupt;
        }

        /// @return whether the defect concerns it
        private boolean suffers(Defect defect) {
            if (defect == Defect.FULL && !writes) {
                return false;
            }
            if (defect == Defect.CORRUPTION) {
                corrupt = true;
            } else {
                failed = true;
            }
            return true;
        }
    }

    /// @param felt run when something takes longer
    private record Slowdown(double factor, Runnable felt) {}

    /// Puts something into the queue of what is to be written and read.
    ///
    /// @param transfer says afterwards what has become of it
    /// @param nanos how long it takes once its turn has come
    /// @param call posts exactly one event, for when it is over
    public void take(Transfer transfer, long nanos, int priority, Runnable call) {
        transfers.removeIf(each -> !each.timer.isPending());
        transfer.timer = server.enqueue(nanos, priority, call);
        transfers.add(transfer);
        if (nanos > 0) {
            slowdowns.forEach(slowdown -> slowdown.felt.run());
        }
        defects.forEach((defect, felt) -> {
            if (!felt.isEmpty() && transfer.suffers(defect)) {
                felt.forEach(Runnable::run);
            }
        });
    }

    /// Everything takes so many times as long from now on.
    ///
    /// @param felt run whenever something does
    /// @return makes it as much faster
    public Runnable slow(double factor, Runnable felt) {
        var slowdown = new Slowdown(factor, felt);
        slowdowns.add(slowdown);
        if (server.hasQueue()) {
            felt.run();
        }
        server.slow(slowness());
        return () -> {
            slowdowns.remove(slowdown);
            server.slow(slowness());
        };
    }

    private double slowness() {
        return slowdowns.stream().mapToDouble(Slowdown::factor).reduce(1, (a, b) -> a * b);
    }

    /// Does something wrong from now on, also with what it has begun.
    ///
    /// @param felt run whenever something suffers from it
    /// @return mends it; what has suffered stays as it is
    public Runnable damage(Defect defect, Runnable felt) {
        if (defect == Defect.ERROR) {
            errorWatchers.forEach(Runnable::run);
        }
        defects.computeIfAbsent(defect, _ -> new ArrayList<>()).add(felt);
        for (var transfer : transfers) {
            if (transfer.timer.isPending() && transfer.suffers(defect)) {
                felt.run();
            }
        }
        return () -> defects.get(defect).remove(felt);
    }

    /// Calls a watcher just before each [Defect#ERROR] begins.
    public void beforeErrors(Runnable watcher) {
        errorWatchers.add(watcher);
    }

    /// Whether anything more can be written.
    public boolean hasRoom() {
        var full = defects.getOrDefault(Defect.FULL, List.of());
        full.forEach(Runnable::run);
        return full.isEmpty();
    }

    /// Whether reads and writes end with an error.
    public boolean isFailing() {
        return !defects.getOrDefault(Defect.ERROR, List.of()).isEmpty();
    }

    /// Reads or writes something at once, outside the queue.
    ///
    /// @return whether that has succeeded
    public boolean tryTransfer() {
        defects.getOrDefault(Defect.ERROR, List.of()).forEach(Runnable::run);
        return !isFailing();
    }

    /// The node has another disk from now on, of which nothing is wrong.
    public void renew() {
        slowdowns.clear();
        defects.values().forEach(List::clear);
        server.slow(1);
    }

    /// The node has crashed: nothing more is asked of the disk.
    void forget() {
        server.forget();
        transfers.clear();
    }
}
