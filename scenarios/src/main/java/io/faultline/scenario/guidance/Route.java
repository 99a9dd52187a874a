package io.faultline.scenario.guidance;

import io.faultline.model.observation.CallObserved;

import java.util.function.UnaryOperator;

/// A kind of call between two hosts, or between two programs.
///
/// @param call its name; empty if the route only stands for the host or program `to`
public record Route(String from, String to, String call) {
    static Route of(CallObserved call) {
        return new Route(call.from().name(), call.to().name(), call.call());
    }

    static Route of(String host) {
        return new Route(host, host, "");
    }

    /// The same for all replicas of its two hosts.
    Route between(UnaryOperator<String> services) {
        return new Route(services.apply(from), services.apply(to), call);
    }

    boolean hasCall() {
        return !call.isEmpty();
    }
}
