package io.faultline.model.entity;

import io.faultline.client.RefusedException;
import io.faultline.kernel.Simulation;
import io.faultline.model.history.Called;
import io.faultline.model.history.Operation;
import io.faultline.model.history.Refused;
import io.faultline.model.history.Returned;
import io.faultline.model.history.Unanswered;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Records the operations of one entity in the client history.
final class HistoryRecorder {
    private final Simulation simulation;
    private int callCount;

    HistoryRecorder(Simulation simulation) {
        this.simulation = simulation;
    }

    /// @return whether the call returned
    boolean record(Operation operation, String object, Object argument, Callable<?> call) {
        int number = ++callCount;
        var values = new ArrayList<String>();
        (argument instanceof List<?> several ? several : Collections.singletonList(argument))
                .forEach(it -> values.add(text(it)));
        simulation.observe(new Called(number, object, operation, values));
        try {
            simulation.observe(new Returned(number, text(call.call())));
            return true;
        } catch (RefusedException _) {
            simulation.observe(new Refused(number));
        } catch (Exception e) {
            if (!Rpc.isOutcome(e)) {
                throw (RuntimeException) e;
            }
            simulation.observe(new Unanswered(number));
        }
        return false;
    }

    private static String text(Object value) {
        return switch (value) {
            case null -> "";
            case String text -> text;
            case Optional<?> optional -> text(optional.orElse(null));
            case Object array when array.getClass().isArray() ->
                    IntStream.range(0, Array.getLength(array))
                            .mapToObj(i -> text(Array.get(array, i)))
                            .toList()
                            .toString();
            default -> Values.detach(value).toString();
        };
    }
}
