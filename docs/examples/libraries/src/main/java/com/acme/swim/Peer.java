package com.acme.swim;

import io.faultline.kernel.entity.Kronos;
import io.faultline.model.Setting;
import io.faultline.model.cluster.NodeId;
import io.faultline.model.observation.Observed.OwnObservation;
import io.faultline.model.program.Machine;
import io.faultline.model.program.Program;
import io.scalecube.cluster.Cluster;
import io.scalecube.cluster.ClusterImpl;
import io.scalecube.cluster.ClusterMessageHandler;
import io.scalecube.cluster.membership.MembershipEvent;
import io.scalecube.cluster.transport.api.Message;
import io.scalecube.cluster.transport.api.Transport;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import java.util.List;

/// A member of a ScaleCube cluster, which tracks membership with SWIM.
public record Peer(@Setting("where it runs") NodeId node) implements Program {

    /// A member was added, or is leaving, or was removed.
    public record Changed(String member, String how) implements OwnObservation {}

    private record Wire(Machine machine, Sinks.Many<Message> incoming) implements Transport {
        @Override
        public String address() {
            return machine.name() + ":1";
        }

        @Override
        public Mono<Transport> start() {
            return Mono.just(this);
        }

        @Override
        public Mono<Void> stop() {
            return Mono.empty();
        }

        @Override
        public boolean isStopped() {
            return false;
        }

        @Override
        public Mono<Void> send(String to, Message message) {
            return Mono.fromRunnable(() -> machine.send(Transport.parseHost(to), message));
        }

        @Override
        public Mono<Message> requestResponse(String to, Message request) {
            var id = request.correlationId();
            return incoming.asFlux()
                    .filter(message -> id.equals(message.correlationId()))
                    .next()
                    .doOnSubscribe(_ -> machine.send(Transport.parseHost(to), request));
        }

        @Override
        public Flux<Message> listen() {
            return incoming.asFlux();
        }
    }

    @Override
    public void main(Machine machine) {
        var wire = new Wire(machine, Sinks.many().multicast().directBestEffort());
        machine.onMessage((_, what) -> wire.incoming.tryEmitNext((Message) what));
        new ClusterImpl()
                .config(it -> it.memberAlias(machine.name()))
                .transportFactory(() -> _ -> wire)
                .membership(it -> it.seedMembers(List.of("A:1", "B:1")))
                .handler((Cluster _) ->
                        new ClusterMessageHandler() {
                            @Override
                            public void onMembershipEvent(MembershipEvent event) {
                                Kronos.observe(
                                        new Changed(event.member().alias(), event.type().name()));
                            }
                        })
                .start()
                .subscribe();
    }
}
