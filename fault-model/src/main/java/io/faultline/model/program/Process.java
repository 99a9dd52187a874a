package io.faultline.model.program;

import io.faultline.jdk.GuestJvm;
import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.NonEvent;
import io.faultline.model.Guest;
import io.faultline.model.Turn;
import io.faultline.model.World;
import io.faultline.model.cluster.Node;
import io.faultline.model.network.Message;
import io.faultline.model.observation.ProgramObserved.ProgramExited;
import io.faultline.model.runtime.NodePlatform;
import io.faultline.model.runtime.OutputObserver;
import io.faultline.model.runtime.ProcessSpec;
import io.faultline.model.runtime.ProgramLoader;
import io.faultline.model.runtime.net.NameService;
import io.faultline.model.runtime.net.NetworkStack;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/// The events of a [Program], and what outlives its crashes.
@Entity
class Process extends Guest {

    /// Where its files would be: it has a [disk][Machine#disk] in their place.
    private static final Path NOWHERE = Path.of("/proc/none");

    private final World world;
    private final Program program;
    private final MachineDisk disk;
    private final Random random;
    private final NetworkStack network;
    private final OutputObserver printed = new OutputObserver();
    private Machine machine;
    private GuestJvm jvm;
    private ProgramLoader loader;

    Process(String name, Node host, World world, Program program) {
        super(name, host);
        this.world = world;
        this.program = program;
        this.disk = new MachineDisk(this);
        this.network = NameService.of(world).stack(host);
        this.random = new Dice(Kronos.random("program/" + name));
    }

    @Override
    public void start() {
        boot(host().incarnation());
    }

    /// The node has started, and the program with it.
    public void restart(int incarnation) {
        boot(incarnation);
    }

    private void boot(int incarnation) {
        if (!host().isUp() || host().incarnation() != incarnation) {
            return;
        }
        machine = new Machine(this, disk, random);
        loader = new ProgramLoader(program.getClass().getClassLoader(), ProgramCalls::replace);
        var command =
                new ProcessSpec(
                        host().id(),
                        loader.places(),
                        "",
                        List.of(),
                        Map.of(),
                        Map.of(),
                        Optional.of(NOWHERE),
                        Duration.ZERO,
                        Optional.empty());
        jvm =
                GuestJvm.start(
                        new NodePlatform(this, command, network, printed::add, this::exited),
                        loader,
                        () -> machine.run((Program) here(program)));
    }

    @NonEvent
    private void exited(int code) {
        printed.end();
        Kronos.observe(new ProgramExited(code));
    }

    /// The same of the classes that the program has since its last start.
    @NonEvent
    Object here(Object what) {
        return jvm.copy(what, loader);
    }

    /// The same for those who read the trace.
    @NonEvent
    Object forAll(Object what) {
        return jvm.copy(what, program.getClass().getClassLoader());
    }

    @NonEvent
    Machine machine() {
        return machine;
    }

    /// Has a thread of the program do something in the simulation.
    @NonEvent
    void outside(Runnable task) {
        jvm.outside(() -> {
            task.run();
            return null;
        });
    }

    /// Does something on a machine, if it is still there.
    public void act(Machine where, Runnable step) {
        if (where.isUp()) {
            step.run();
        }
    }

    /// A thread of the program has thrown what it catches nowhere: ends the run.
    @NonEvent
    void fail(Throwable thrown) {
        outside(() -> this.end(thrown));
    }

    /// Ends the run.
    public void end(Throwable thrown) {
        throw Machine.<RuntimeException>undeclared(thrown);
    }

    @Override
    protected void handle(Message message) {
        if (machine != null && machine.isUp() && message instanceof Parcel(var from, var what)) {
            machine.arrive(from, here(what));
        }
    }

    /// Whether the program says that it plays a role now.
    @NonEvent
    public boolean plays(String role) {
        return machine != null && machine.isUp() && machine.plays(role);
    }

    void post(String to, Parcel parcel) {
        send(world.guest(to), parcel);
    }

    @Override
    @NonEvent
    public void nodeCrashed() {
        if (!host().hasPower()) {
            network.powerOff(); // Before sockets are closed, since no message says so.
        }
        if (jvm != null) {
            jvm.kill();
            printed.end();
        }
        if (host().hasStopped()) {
            disk.flush();
        } else if (!host().hasPower()) {
            disk.crash();
        }
    }

    @Override
    @NonEvent
    public void nodeLosesPower() {
        network.powerOff();
        disk.crash();
    }

    @Override
    @NonEvent
    public void nodeWiped() {
        disk.wipe();
    }

    @Override
    @NonEvent
    public void nodeRestarted() {
        int incarnation = host().incarnation();
        Kronos.after(0, Turn.DELIVERY.ofNobody(), () -> this.restart(incarnation));
    }
}
