package io.faultline.model.entity;

import io.faultline.kernel.entity.Entity;
import io.faultline.kernel.entity.Kronos;
import io.faultline.kernel.entity.RoutedEntity;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The methods that would give an entity real time, unseeded randomness, real I/O, or events that
/// outlive a crash.
final class ForbiddenCalls {
    private static final String TIMERS = "use the entity's own after, every, sleep, await or work";

    /// @param calls classes or methods; `/n` limits a method to the overloads with n parameters
    private record Rule(String remedy, Set<String> calls) {}

    private static final List<Rule> RULES =
            List.of(
                    new Rule(
                            "use now() or uptime()",
                            Set.of(
                                    "System.currentTimeMillis",
                                    "System.nanoTime",
                                    "Instant.now/0",
                                    "LocalDateTime.now/0",
                                    "LocalDate.now/0",
                                    "ZonedDateTime.now/0",
                                    "OffsetDateTime.now/0",
                                    "Clock.systemUTC",
                                    "Clock.systemDefaultZone",
                                    "Date.<init>/0")),
                    new Rule(
                            "use random() or uniqueId()",
                            Set.of(
                                    "Math.random",
                                    "Random.<init>/0",
                                    "SplittableRandom.<init>/0",
                                    "SecureRandom",
                                    "ThreadLocalRandom",
                                    "UUID.randomUUID",
                                    "Collections.shuffle/1")),
                    new Rule(
                            TIMERS,
                            Set.of(
                                    "Thread.sleep",
                                    "Thread.start",
                                    "Thread.ofVirtual",
                                    "Thread.ofPlatform",
                                    "Thread.startVirtualThread",
                                    "TimeUnit.sleep",
                                    "Object.wait",
                                    "Condition.await",
                                    "CountDownLatch.await",
                                    "CyclicBarrier.await",
                                    "BlockingQueue.take",
                                    "ArrayBlockingQueue.take",
                                    "LinkedBlockingQueue.take",
                                    "Executors",
                                    "Timer",
                                    "CompletableFuture.runAsync",
                                    "CompletableFuture.supplyAsync",
                                    "Kronos.after",
                                    "Kronos.timer",
                                    "Kronos.every",
                                    "Kronos.sleep",
                                    "Kronos.blockingSleep",
                                    "Kronos.hold")),
                    new Rule(
                            "use disk()",
                            Set.of(
                                    "Files.write",
                                    "Files.writeString",
                                    "Files.newOutputStream",
                                    "Files.newBufferedWriter",
                                    "FileOutputStream",
                                    "FileWriter",
                                    "RandomAccessFile",
                                    "FileChannel")),
                    new Rule(
                            "call a method of the other entity",
                            Set.of(
                                    "Socket",
                                    "ServerSocket",
                                    "DatagramSocket",
                                    "SocketChannel",
                                    "HttpClient")),
                    new Rule("use exit(reason)", Set.of("System.exit")));

    private ForbiddenCalls() {}

    /// Empty if the call is allowed.
    static Optional<String> remedyFor(Class<?> owner, String method, int parameterCount) {
        if ("io.faultline.kernel.process".equals(owner.getPackageName())) {
            return Optional.of(TIMERS);
        }
        if (owner.isAnnotationPresent(Entity.class)
                && !RoutedEntity.class.isAssignableFrom(owner)) {
            return Optional.of("let that class extend NodeEntity, or remove its @Entity");
        }
        if (!UserFields.isOfJdk(owner) && owner != Kronos.class) {
            return Optional.empty();
        }
        var call = owner.getSimpleName() + "." + method;
        var names = List.of(owner.getSimpleName(), call, call + "/" + parameterCount);
        return RULES.stream()
                .filter(it -> !Collections.disjoint(it.calls, names))
                .map(Rule::remedy)
                .findFirst();
    }
}
