package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.RegexLiteral;
import io.faultline.model.Setting;

import java.util.Optional;

/// A fault that loses the request of one call.
@Definition(
        "a connection is reset while the request of a call is in transit, so the callee never"
                + " receives it. It affects one call: one in transit, or else the next. Requires"
                + " programs")
@Impacts({})
public record LostRequest(
        @Setting(value = "the callers; any host if empty", byDefault = "[]") Selector from,
        @Setting(value = "the callees; any host if empty", byDefault = "[]") Selector to,
        @Setting(
                        "the name of the call, such as POST /orders, or a /regular expression/;"
                                + " default: any")
                Optional<String> call)
        implements Fault, CallFault {
    public LostRequest {
        call.ifPresent(RegexLiteral::in);
    }
}
