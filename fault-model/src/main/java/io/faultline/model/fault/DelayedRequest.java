package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.RegexLiteral;
import io.faultline.model.Setting;

import java.util.Optional;

/// A fault that delays the request of one call, so that a retry can overtake it.
@Definition(
        "the request of a call, and all that follows it on its connection, arrives only when the"
            + " fault ends, while other connections work. It affects one call: one in transit, or"
            + " else the next. Requires programs")
@Impacts(ImpactCategory.DELAY)
public record DelayedRequest(
        @Setting(value = "the callers; any host if empty", byDefault = "[]") Selector from,
        @Setting(value = "the callees; any host if empty", byDefault = "[]") Selector to,
        @Setting(
                        "the name of the call, such as POST /orders, or a /regular expression/;"
                                + " default: any")
                Optional<String> call)
        implements Fault, CallFault {
    public DelayedRequest {
        call.ifPresent(RegexLiteral::in);
    }
}
