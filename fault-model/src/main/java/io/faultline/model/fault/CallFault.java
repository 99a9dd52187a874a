package io.faultline.model.fault;

import io.faultline.model.Kind;
import io.faultline.model.RegexLiteral;
import io.faultline.model.World;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.history.CallDisrupted;
import io.faultline.model.observation.CallObserved;
import io.faultline.model.observation.CallObserved.CallAnswered;
import io.faultline.model.observation.CallObserved.CallSent;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A fault that loses, delays or replaces the request or the reply of a call. TCP retransmits a
/// lost packet, so a loss resets the connection, as a firewall or a failing proxy would do.
public sealed interface CallFault extends Fault, ProgramFault
        permits DelayedRequest, ErrorReply, LostRequest, LostReply {
    Selector from();

    Selector to();

    Optional<String> call();

    @Override
    default Runnable inject(World world, Effect effect) {
        var traffic = Traffic.of(List.of(), from(), to(), world, effect);
        var name =
                call().map(it ->
                                RegexLiteral.predicateFor(it)
                                        .or(call -> CallObserved.isNamed(call, it)))
                        .orElse(_ -> true);
        Class<?> event =
                switch (this) {
                    case LostRequest _, DelayedRequest _, ErrorReply _ -> CallSent.class;
                    case LostReply _ -> CallAnswered.class;
                };
        Predicate<CallObserved> matches =
                it ->
                        event.isInstance(it)
                                && name.test(it.call())
                                && traffic.connects(world.node(it.from()), world.node(it.to()));
        if (this instanceof ErrorReply error) {
            return ProgramNetwork.of(world)
                    .answerCalls(
                            error,
                            matches,
                            error.maxCalls(effect.hasEnd()),
                            effect.injection(),
                            effect::take);
        }
        return ProgramNetwork.of(world)
                .disruptCall(
                        this instanceof DelayedRequest
                                ? CallDisrupted.Fate.DELAYED
                                : CallDisrupted.Fate.LOST,
                        matches,
                        Kind.name(this),
                        effect::take);
    }

    @Override
    default List<PartitionId> targets(World world, Effect effect) {
        return List.of();
    }
}
