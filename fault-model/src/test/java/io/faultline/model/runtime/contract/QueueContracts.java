package io.faultline.model.runtime.contract;

import static io.faultline.model.runtime.contract.Contracts.attempt;
import static io.faultline.model.runtime.contract.Contracts.say;
import static io.faultline.model.runtime.contract.Contracts.start;
import static io.faultline.model.runtime.contract.Contracts.timed;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Delayed;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

class QueueContracts {

    static void aFullQueueMakesItsProducerWait() throws Exception {
        for (var queue :
                List.<BlockingQueue<Integer>>of(
                        new ArrayBlockingQueue<>(1),
                        new LinkedBlockingQueue<>(1),
                        new LinkedBlockingDeque<>(1))) {
            queue.put(1);
            say(queue.offer(2) + " " + queue.remainingCapacity());
            var took = new String[1];
            var producer = start(() -> took[0] = timed(() -> queue.put(3)));
            Thread.sleep(200);
            say(queue.take());
            producer.join();
            say(took[0]);
            say(queue);
        }
    }

    static void anEmptyQueueMakesItsConsumerWait() throws Exception {
        var queue = new PriorityBlockingQueue<Integer>();
        say(timed(() -> say(queue.poll(200, TimeUnit.MILLISECONDS))));
        start(() -> {
            Thread.sleep(100);
            queue.add(5);
        });
        say(timed(() -> say(queue.take())));
        Collections.addAll(queue, 3, 1, 2);
        say(queue.take() + " " + queue.take() + " " + queue.take());
    }

    static void anInterruptedConsumerLosesNothing() throws Exception {
        var queue = new LinkedBlockingQueue<String>();
        var consumer = start(() -> say(queue.take()));
        Thread.sleep(50);
        consumer.interrupt();
        consumer.join();
        queue.add("kept");
        say(queue);
    }

    static void hostsOfASynchronousQueueMeet() throws Exception {
        var queue = new SynchronousQueue<String>(true);
        say(queue.offer("nobody"));
        var took = new String[1];
        var giver = start(() -> took[0] = timed(() -> queue.put("here")));
        Thread.sleep(200);
        say(queue.take());
        giver.join();
        say(took[0]);
    }

    static void aTransferEndsWhenItIsTaken() throws Exception {
        var queue = new LinkedTransferQueue<String>();
        say(queue.tryTransfer("nobody") + " " + queue.size());
        var took = new String[1];
        var giver = start(() -> took[0] = timed(() -> queue.transfer("here")));
        Thread.sleep(200);
        say(queue.hasWaitingConsumer() + " " + queue.take());
        giver.join();
        say(took[0]);
    }

    private record Due(String name, long at) implements Delayed {
        static Due in(String name, long millis) {
            return new Due(name, System.nanoTime() + millis * 1_000_000);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(at - System.nanoTime(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(at, ((Due) other).at);
        }
    }

    static void aDelayQueueGivesWhatIsDue() throws Exception {
        var queue = new DelayQueue<Due>();
        queue.add(Due.in("late", 300));
        queue.add(Due.in("early", 100));
        say(queue.poll());
        say(timed(() -> say(queue.take().name())));
        say(timed(() -> say(queue.take().name())));
    }

    static void aValueIsComputedOnce() throws Exception {
        var maps =
                List.of(
                        new ConcurrentHashMap<String, String>(),
                        Collections.synchronizedMap(new HashMap<String, String>()));
        for (var map : maps) {
            var threads = new ArrayList<Thread>();
            for (int i = 0; i < 3; i++) {
                threads.add(
                        start(() ->
                                map.computeIfAbsent(
                                        "key",
                                        key -> {
                                            attempt(() -> Thread.sleep(100));
                                            say("computed");
                                            return "value";
                                        })));
            }
            say(
                    timed(() -> {
                        for (var thread : threads) {
                            thread.join();
                        }
                    }));
            say(map);
        }
    }

    static void aPipeWaitsForItsOtherEnd() throws Exception {
        var in = new PipedInputStream(4);
        var out = new PipedOutputStream(in);
        var writer =
                start(() -> {
                    Thread.sleep(200);
                    out.write("abcdef".getBytes(StandardCharsets.UTF_8));
                    out.close();
                });
        say(timed(() -> say((char) in.read())));
        say(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        writer.join();
    }
}
