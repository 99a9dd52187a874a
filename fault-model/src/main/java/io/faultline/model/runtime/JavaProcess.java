package io.faultline.model.runtime;

import io.faultline.jdk.GuestJvm;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Guest;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.Upgradable;
import io.faultline.model.network.Message;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.observation.ProgramObserved.ProgramHung;
import io.faultline.model.observation.ProgramObserved.ProgramStarted;
import io.faultline.model.observation.ProgramObserved.ThreadDeadlock;
import io.faultline.model.observation.ProgramObserved.ThreadFreed;
import io.faultline.model.observation.ProgramObserved.ThreadStuck;
import io.faultline.model.runtime.disk.HostDisks;
import io.faultline.model.runtime.disk.ProgramDisk;
import io.faultline.model.runtime.launch.ProcessLaunch;
import io.faultline.model.runtime.launch.StartDate;
import io.faultline.model.runtime.net.NameService;
import io.faultline.model.runtime.net.NetworkStack;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The events of a [ProcessSpec]: one start after the other.
@Entity
class JavaProcess extends Guest implements Upgradable {

    /// How often it is looked whether threads get on.
    private static final long PERIOD = 10_000_000_000L;

    private ProcessSpec command;
    private final NetworkStack network;
    private final OutputObserver printed = new OutputObserver();
    private final HostDisks disks;
    private final StartDate startDate;
    private ProgramDisk disk;
    private GuestJvm jvm;
    private int starts;
    private Set<String> stuck = Set.of();
    private boolean hangs;

    /// Whether it got `SIGTERM` and has not been restarted yet.
    private boolean isTerminated;

    private boolean hasListened;

    JavaProcess(String name, World world, ProcessSpec command) {
        super(name, world.node(command.node()));
        this.network = NameService.of(world).stack(host());
        this.command = command;
        this.disks = HostDisks.of(world);
        this.startDate = StartDate.of(world);
        command.launch().startDate().ifPresent(startDate::set);
        command.folder().ifPresent(root -> disks.add(command.node().name(), root));
        disks.use(command.node().name(), command.fileSystem());
    }

    @Override
    public void start() {
        startIn(untilFirstStart());
        command.runEnds().ifPresent(end -> checkWaitsAt(end.toNanos()));
    }

    @NonEvent
    void checkWaitsAt(long nanos) {
        Kronos.after(
                nanos - Kronos.currentTime(), Turn.SAMPLING.ofNobody(), () -> this.checkWaits());
    }

    /// What the clocks show when the run begins, in nanoseconds since 1970.
    @NonEvent
    long startDate() {
        return startDate.epochNanos();
    }

    private long untilFirstStart() {
        return Math.max(0, command.starts().toNanos() - Kronos.currentTime());
    }

    @NonEvent
    private void startIn(long nanos) {
        int incarnation = host().incarnation();
        Kronos.after(nanos, Turn.DELIVERY.ofNobody(), () -> this.boot(incarnation));
    }

    /// Starts the program if its node has not crashed since then.
    public void boot(int incarnation) {
        if (!host().isUp() || host().incarnation() != incarnation) {
            return;
        }
        if (disk == null && command.folder().isPresent()) {
            disk = new ProgramDisk(this, command.folder().orElseThrow(), disks);
        }
        Kronos.observe(new ProgramStarted(++starts));
        hangs = false;
        if (disk != null) {
            disk.showApplication(command.launch().directories());
        }
        var launch = new ProcessLaunch(command.launch(), command.node().name(), startDate);
        var loader = LoaderPool.loader(command, launch);
        jvm =
                LoaderPool.start(
                        new NodePlatform(this, command, network, disk, printed::add, this::ended),
                        loader,
                        () -> main(loader, launch));
        lookLater(jvm);
    }

    @NonEvent
    private void lookLater(GuestJvm jvm) {
        Kronos.after(PERIOD, Turn.SAMPLING.ofNobody(), () -> this.look(jvm));
    }

    /// Observes which threads of a start do not get on, if it still runs.
    public void look(GuestJvm jvm) {
        if (!jvm.isOver()) {
            var found = host().isPaused() ? new TreeMap<String, String>() : jvm.stuckThreads();
            observeStuck(found);
            observeWaits();
            lookLater(jvm);
        }
    }

    /// Observes lock cycles and a hang at the end of the run.
    public void checkWaits() {
        if (!isAtRest()) {
            observeWaits();
        }
    }

    @NonEvent
    private void observeWaits() {
        jvm.newDeadlocks().forEach(cycle -> Kronos.observe(observation(cycle)));
        if (!hangs) {
            var hang = jvm.hang();
            hangs = hang.isPresent();
            hang.ifPresent(why -> Kronos.observe(new ProgramHung(why)));
        }
    }

    private static ThreadDeadlock observation(GuestJvm.Deadlock cycle) {
        return new ThreadDeadlock(cycle.threads(), cycle.stacks());
    }

    /// Observes a lock cycle that the program had when a fault ended it.
    public void hadDeadlock(GuestJvm.Deadlock cycle) {
        Kronos.observe(observation(cycle));
    }

    @NonEvent
    private void observeStuck(SortedMap<String, String> found) {
        stuck.stream()
                .filter(thread -> !found.containsKey(thread))
                .forEach(thread -> Kronos.observe(new ThreadFreed(thread)));
        found.forEach((thread, why) -> {
            if (!stuck.contains(thread)) {
                Kronos.observe(new ThreadStuck(thread, why));
            }
        });
        stuck = found.keySet();
    }

    private void ended(int code) {
        jvm.newDeadlocks().forEach(cycle -> Kronos.observe(observation(cycle)));
        jvm.kill(); // Nothing of it is left.
        printed.end();
        Kronos.observe(new ProgramExited(code));
        if (host().isLeaving()) {
            host().stopOnceDone(host().incarnation());
        } else if (isTerminated) {
            nodeStopCancelled();
        } else {
            command.restartAfter().ifPresent(time -> startIn(time.toNanos()));
        }
    }

    private void main(ProgramLoader loader, ProcessLaunch launch) {
        try {
            launch.startAgents(loader, loader::append);
            var type = Class.forName(command.main(), true, loader);
            MainMethod.of(type).run(type, command.arguments().toArray(String[]::new));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    protected void handle(Message message) {}

    @Override
    @NonEvent
    public void nodeIsToStop() {
        if (!isAtRest()) {
            isTerminated = true;
            jvm.terminate();
        }
    }

    /// `SIGTERM` cannot be taken back, so the program restarts as soon as it has exited.
    @Override
    @NonEvent
    public void nodeStopCancelled() {
        if (isTerminated && isAtRest()) {
            isTerminated = false;
            startIn(0);
        }
    }

    @Override
    @NonEvent
    public boolean isAtRest() {
        return jvm == null || jvm.isOver();
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        isTerminated = false;
        hasListened |= !network.listening().isEmpty();
        if (!host().hasPower()) {
            network.powerOff(); // Before sockets are closed, since no message says so.
        }
        if (!isAtRest()) {
            for (var cycle : jvm.newDeadlocks()) {
                this.hadDeadlock(cycle); // An event, so that it is observed in the program's name.
            }
        }
        if (jvm != null) {
            jvm.kill();
            printed.end();
        }
        if (disk != null && host().hasStopped()) {
            disk.store();
        } else if (disk != null && !host().hasPower()) {
            disk.powerOff();
        }
    }

    @Override
    @NonEvent
    public void nodeLosesPower() {
        network.powerOff();
        if (disk != null) {
            disk.powerOff();
        }
    }

    @Override
    @NonEvent
    public void nodeWiped() {
        if (disk != null) {
            disk.renew();
        }
    }

    @Override
    @NonEvent
    public void install(String version) {
        command = command.in(version);
    }

    /// A program that has been a server is ready when it listens on a port again.
    @Override
    @NonEvent
    public boolean isReady() {
        return !hasListened || !network.listening().isEmpty();
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        startIn(untilFirstStart());
    }
}
