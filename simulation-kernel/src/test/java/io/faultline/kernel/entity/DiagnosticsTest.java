package io.faultline.kernel.entity;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/// What the compiler says, at the line, of an entity that cannot work or is likely to surprise.
class DiagnosticsTest {

    @TempDir Path output;

    @Test
    void aMethodWithAResultHasToSayWhetherItIsMeantToWait() {
        warns(
                """
                import io.faultline.kernel.entity.*;
                @Entity
                class Node {
                    public int size(java.util.List<String> of, int[] n) { return 0; }
                    @Blocking public int waitsForSize() { return 0; }
                    @NonEvent public int plainSize() { return 0; }
                    int notPublic() { return 0; }
                    @Override public String toString() { return "node"; }
                }
                """,
                "Node.java:4: warning: Node.size(List<String>, int[]) is an event with a result, so"
                        + " its caller is suspended until it has run: mark it @Blocking if that is"
                        + " intended, or @NonEvent if it is an ordinary method");
    }

    @Test
    void localAndAnonymousClassesAreSeenToo() {
        warns(
                """
                import io.faultline.kernel.entity.*;
                class Outer {
                    @Entity static class Node {}
                    Object local() {
                        @Entity class Local {
                            public int one() { return 1; }
                        }
                        return new Local();
                    }
                    Object anonymous() {
                        return new Node() {
                            public int two() { return 2; }
                        };
                    }
                }
                """,
                "Outer.java:6: warning: Local.one() is an event with a result, so its caller is"
                        + " suspended until it has run: mark it @Blocking if that is intended, or"
                        + " @NonEvent if it is an ordinary method",
                "Outer.java:12: warning: two() is an event with a result, so its caller is"
                        + " suspended until it has run: mark it @Blocking if that is intended, or"
                        + " @NonEvent if it is an ordinary method");
    }

    @Test
    void anEventAndTheMethodItOverridesHaveToAgree() {
        warns(
                """
                import io.faultline.kernel.entity.*;
                @Entity
                class Node {
                    protected void hook() {}
                    public void event() {}
                    @Blocking public void waits() {}
                    @NonEvent public void agreed() {}
                }
                class LeafNode extends Node {
                    @Override public void hook() {}
                    @Override @NonEvent public void event() {}
                    @Override public void waits() {}
                    @Override @NonEvent public void agreed() {}
                }
                """,
                "Node.java:10: warning: LeafNode.hook() is an event, but Node.hook(), which it"
                        + " overrides, is an ordinary method: annotate both the same way",
                "Node.java:11: warning: LeafNode.event() is an ordinary method, but Node.event(),"
                        + " which it overrides, is an event: annotate both the same way",
                "Node.java:12: warning: LeafNode.waits() is an event, but Node.waits(), which it"
                        + " overrides, is a blocking event: annotate both the same way");
    }

    private static final String GAUGE =
            """
            package plant;
            import io.faultline.kernel.entity.*;
            @Entity
            public class Gauge implements AutoCloseable {
                public int level;
                public final int number = 1;
                public void report(long level) {}
                public void close() {}
            }
            """;

    /// Only the call of an event is posted; all around it happens at once.
    @Test
    void whatIsWrittenAroundTheCallsThatAreToBePosted() {
        Compilation.into(output, GAUGE).clean();
        warns(
                """
                import io.faultline.kernel.entity.*;
                class Plant {
                    int counter;
                    final int[] counts = new int[2];
                    void run(plant.Gauge g, io.faultline.kernel.Simulation simulation) {
                        Kronos.after(10, () -> counter++);
                        Kronos.after(10, 3, () -> { counts[1] += 2; g.report(1); });
                        Kronos.timer(10, () -> { g.level = 3; g.report(1); });
                        simulation.after(10, 0, () -> counter = 1);
                        Kronos.after(10, () -> {
                            for (int i = 0; i < 3; i++) g.report(i);
                            int[] own = {1};
                            own[0]++;
                            Runnable later = () -> counter++;
                        });
                    }
                }
                """,
                changesNow(6, "counter++", "after"),
                changesNow(7, "counts[1] += 2", "after"),
                changesNow(8, "g.level = 3", "timer"),
                changesNow(9, "counter = 1", "after"));
    }

    private static String changesNow(int line, String code, String method) {
        return "Plant.java:%d: warning: \"%s\" runs immediately and only once: inside Kronos.%s, only"
                        .formatted(line, code, method)
                + " event calls are posted for later; move it into an event method and call that"
                + " method";
    }

    /// The arguments of a repeated call are those of the first.
    @Test
    void whatARepeatedCallReadsOnce() {
        Compilation.into(output, GAUGE).clean();
        warns(
                """
                import io.faultline.kernel.entity.*;
                class Plant {
                    record Settings(int period) {}
                    private plant.Gauge latest;
                    private final Settings settings = new Settings(1);
                    int level() { return 1; }
                    void run(plant.Gauge g) {
                        Kronos.every(1, 1, () -> g.report(g.level));
                        Kronos.every(1, 1, () -> g.report(level()));
                        Kronos.every(1, 1, () -> g.report(Kronos.currentTime()));
                        Kronos.every(1, 1, () -> latest.report(1));
                        Kronos.every(1, 1, latest::close);
                        Kronos.every(1, 1, () -> g.report(g.number + settings.period()));
                        Kronos.every(1, 1, () -> g.report(Math.max(1, 2)));
                        Kronos.every(1, 1, g::close);
                        Kronos.after(1, () -> g.report(g.level));
                    }
                }
                """,
                readOnce(8, "g.level"),
                readOnce(9, "level()"),
                readOnce(10, "Kronos.currentTime()"),
                readOnce(11, "latest"),
                readOnce(12, "latest"));
    }

    private static String readOnce(int line, String code) {
        return "Plant.java:%d: warning: \"%s\" is read immediately and only once, so every call that Kronos.every"
                        .formatted(line, code)
                + " repeats uses the same value: read it in the event method, or make it final";
    }

    @Test
    void anEntityThatATryBlockClosesTooLate() {
        Compilation.into(
                        output,
                        GAUGE,
                        """
                        package plant;
                        import io.faultline.kernel.entity.*;
                        @Entity public class Valve implements AutoCloseable {
                            @NonEvent public void close() {}
                        }
                        """)
                .clean();
        warns(
                """
                class Plant {
                    void run(plant.Gauge g) {
                        try (var gauge = new plant.Gauge()) { gauge.report(1); }
                        try (g) { g.report(1); }
                        try (var valve = new plant.Valve()) { valve.toString(); }
                    }
                    @SuppressWarnings("faultline") void meant() {
                        try (var gauge = new plant.Gauge()) { gauge.report(1); }
                    }
                }
                """,
                closesLate(3),
                closesLate(4));
    }

    private static String closesLate(int line) {
        return "Plant.java:%d: warning: Gauge.close() is an event, so it is posted at the end of this"
                        .formatted(line)
                + " block and runs after the code that follows it: mark it @NonEvent, or @Blocking"
                + " to wait for it";
    }

    @Test
    void warningsCanBeSilencedOnTheMethodAndAroundIt() {
        var compilation =
                Compilation.into(
                        output,
                        """
                        import io.faultline.kernel.entity.*;
                        @Entity
                        class Node {
                            @SuppressWarnings("faultline") public int one() { return 1; }
                            @SuppressWarnings("faultline")
                            static class Nested extends Node {
                                @Override public int one() { return 2; }
                            }
                        }
                        """);
        compilation.clean();
    }

    @Test
    void annotationsOutsideAnEntityAreErrors() {
        refuses(
                """
                import io.faultline.kernel.entity.*;
                class Plain {
                    @Event void a() {}
                    @Blocking public void b() {}
                    @NonEvent public void c() {}
                }
                """,
                "Plain.java:3: error: @Event on Plain.a() has no effect, because Plain is not an"
                        + " @Entity: annotate Plain with @Entity, or remove @Event",
                "Plain.java:4: error: @Blocking on Plain.b() has no effect, because Plain is not an"
                        + " @Entity: annotate Plain with @Entity, or remove @Blocking",
                "Plain.java:5: error: @NonEvent on Plain.c() has no effect, because Plain is not an"
                        + " @Entity: annotate Plain with @Entity, or remove @NonEvent");
    }

    @Test
    void annotationsInAnInterfaceAreErrors() {
        refuses(
                """
                import io.faultline.kernel.entity.*;
                interface Greeter {
                    @Blocking void greet();
                }
                """,
                "Greeter.java:3: error: @Blocking on Greeter.greet() has no effect, because Greeter"
                    + " is not an @Entity: annotate the methods of the entities that implement it,"
                    + " or remove @Blocking");
    }

    @Test
    void annotationsOnStaticAbstractAndNativeMethodsAreErrors() {
        refuses(
                """
                import io.faultline.kernel.entity.*;
                @Entity
                abstract class Node {
                    @Event static void a() {}
                    @Blocking public abstract void b();
                    @Event native void c();
                }
                """,
                "Node.java:4: error: @Event on Node.a() has no effect, because a static method is"
                        + " never an event: make it an instance method, or remove @Event",
                "Node.java:5: error: @Blocking on Node.b() has no effect, because an abstract"
                    + " method has no body to run: annotate the methods that implement it instead",
                "Node.java:6: error: @Event on Node.c() has no effect, because a native method is"
                        + " never an event: call it from an event method, or remove @Event");
    }

    @Test
    void aConstructorCannotEvenBeAnnotated() {
        var compilation =
                Compilation.into(
                        output,
                        """
                        import io.faultline.kernel.entity.*;
                        @Entity
                        class Node {
                            @Event Node() {}
                        }
                        """);
        assertThat(compilation.succeeded()).isFalse();
        assertThat(compilation.messages())
                .singleElement()
                .asString()
                .contains("Node.java:4: error");
    }

    @Test
    void annotationsThatContradictEachOtherAreErrors() {
        refuses(
                """
                import io.faultline.kernel.entity.*;
                @Entity
                class Node {
                    @Event @NonEvent void a() {}
                    @Blocking @NonEvent public void b() {}
                    @Event @Blocking void c() {}
                }
                """,
                "Node.java:4: error: @Event and @NonEvent on Node.a() contradict each other: remove"
                        + " one of them",
                "Node.java:5: error: @Blocking and @NonEvent on Node.b() contradict each other:"
                        + " remove one of them");
    }

    @Test
    void interfacesAndEnumsCannotBeEntities() {
        refuses(
                """
                import io.faultline.kernel.entity.*;
                @Entity
                interface Greeter {}
                @Entity
                @interface Mark {}
                @Entity
                enum Colour { RED }
                """,
                "Greeter.java:3: error: Greeter is an interface and cannot be an @Entity: annotate"
                        + " the classes that implement it",
                "Greeter.java:5: error: Mark is an interface and cannot be an @Entity: annotate the"
                        + " classes that implement it",
                "Greeter.java:7: error: Colour is an enum and cannot be an @Entity, because its"
                        + " constants would carry their state from one run into the next: make it"
                        + " a class");
    }

    private void warns(String source, String... messages) {
        var compilation = Compilation.into(output, source);
        assertThat(compilation.messages()).containsExactly(messages);
        assertThat(compilation.succeeded()).isTrue();
    }

    private void refuses(String source, String... messages) {
        var compilation = Compilation.into(output, source);
        assertThat(compilation.messages()).containsExactly(messages);
        assertThat(compilation.succeeded()).isFalse();
        assertThat(compilation.classFiles()).isEmpty();
    }
}
