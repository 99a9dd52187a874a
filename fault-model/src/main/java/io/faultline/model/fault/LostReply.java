package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.RegexLiteral;
import io.faultline.model.Setting;

import java.util.Optional;

/// A fault that loses the reply of one call.
@Definition(
        "a connection is reset while the reply of a call is in transit, so the callee has done its"
            + " work, but the caller gets an error. It affects one call: one in transit, or else"
            + " the next. Requires programs")
@Impacts({})
public record LostReply(
        @Setting(value = "the callers; any host if empty", byDefault = "[]") Selector from,
        @Setting(value = "the callees; any host if empty", byDefault = "[]") Selector to,
        @Setting(
                        "the name of the call, such as POST /orders, or a /regular expression/;"
                                + " default: any")
                Optional<String> call)
        implements Fault, CallFault {
    public LostReply {
        call.ifPresent(RegexLiteral::in);
    }
}
