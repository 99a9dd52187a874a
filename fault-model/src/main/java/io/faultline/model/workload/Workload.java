package io.faultline.model.workload;

import io.faultline.kernel.random.Distribution;
import io.faultline.model.Changed;
import io.faultline.model.Part;
import io.faultline.model.PartContext;
import io.faultline.model.Probability;
import io.faultline.model.Rate;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Clientele;
import io.faultline.model.cluster.Discipline;
import io.faultline.model.cluster.Flush;
import io.faultline.model.cluster.Node;
import io.faultline.model.cluster.Partition;
import io.faultline.model.cluster.Topology;
import io.faultline.model.cluster.Workers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// The operations that clients ask of each partition.
public record Workload(
        @Setting("how many operations arrive at each partition on average") Rate rate,
        @Setting("how long a node needs for one") Distribution service,
        @Setting(value = "how a node serves them", byDefault = "queue") Discipline discipline,
        @Setting(value = "what a client does that is refused", byDefault = "skip")
                OnReject onReject,
        @Setting(
                        value = "the share of operations that write; `refuse-writes` refuses these",
                        byDefault = "100%")
                Probability writes,
        @Setting("other rates, each from a time on") List<RateChange> schedule,
        @Setting("workers for operations alone, in place of the discipline; none if left out")
                Optional<Workers> workers,
        @Setting(
                        "the regions, zones, racks or nodes where clients are, as many at each;"
                                + " where the coordinator is if left out")
                List<String> from,
        @Setting(
                        "clients that send requests over the network and time out; if left out,"
                                + " they wait for ever")
                Optional<ClientSettings> clients,
        @Setting(value = "when the next operation arrives", byDefault = "random") Arrivals arrivals,
        @Setting("how nodes store what operations write before these are done; at once if left out")
                Optional<Flush> flush)
        implements Part {

    public Workload {
        schedule = List.copyOf(schedule);
        from = List.copyOf(from);
        for (int i = 1; i < schedule.size(); i++) {
            if (schedule.get(i).at().compareTo(schedule.get(i - 1).at()) <= 0) {
                throw new IllegalArgumentException(
                        "schedule must go forward in time, but has %sms after %sms"
                                .formatted(
                                        schedule.get(i).at().toMillis(),
                                        schedule.get(i - 1).at().toMillis()));
            }
        }
        if (workers.isPresent() && discipline == Discipline.CONCURRENT) {
            throw new IllegalArgumentException(
                    "operations are served by workers or concurrently, not both; leave one out");
        }
        if (clients.isPresent() && !(onReject instanceof Skip)) {
            throw new IllegalArgumentException(
                    "onReject is for clients that wait for ever; say how often these ask again in"
                            + " clients.retries");
        }
        if (clients.isEmpty() && workers.filter(Workers::dropExpired).isPresent()) {
            throw new IllegalArgumentException(
                    "dropExpired needs clients that lose patience; say when in clients.timeout");
        }
    }

    /// The same with a schedule that begins later.
    public Workload later(Duration by) {
        return Changed.in(
                this,
                "schedule",
                schedule.stream()
                        .map(change -> new RateChange(change.at().plus(by), change.rate()))
                        .toList());
    }

    /// Whether there are operations that only read.
    boolean hasReads() {
        return writes.value() < 1;
    }

    @Override
    public void install(PartContext context) {
        context.onMeeting(partitions -> {
            var places = places(context);
            for (var partition : partitions) {
                var clientele = new ArrayList<Clientele>();
                var requests = new AtomicLong();
                for (int i = 0; i < places.size(); i++) {
                    clientele.add(
                            clientele(partition, i, places, context, requests::incrementAndGet));
                }
                partition.serve(clientele, discipline, workers);
                flush.ifPresent(partition::storeWrites);
            }
        });
    }

    /// The clients of a partition in one of several places, who have a share of its users.
    private Clientele clientele(
            Partition partition,
            int index,
            List<Node> places,
            PartContext context,
            LongSupplier numbers) {
        var place = places.get(index);
        int all = places.size();
        int users = clients.flatMap(ClientSettings::users).orElse(all);
        int share = users / all + (index < users % all ? 1 : 0);
        var whose = partition + (all == 1 ? "" : "/" + index);
        var demand = new Demand(this, whose, context.topology().entities(), users);
        return clients.<Clientele>map(settings ->
                        new ImpatientClients(partition, place, settings, demand, share, numbers))
                .orElseGet(() -> new PatientClients(partition, place, this, demand));
    }

    /// Beside which nodes clients are.
    private List<Node> places(PartContext context) {
        return from.isEmpty()
                ? List.of(context.node(Topology.COORDINATOR))
                : from.stream().map(place -> nodeAt(place, context)).toList();
    }

    private static Node nodeAt(String place, PartContext context) {
        return context.topology()
                .nodeAt(place)
                .map(context::node)
                .orElseThrow(
                        () -> new IllegalArgumentException("there is no place '" + place + "'"));
    }
}
