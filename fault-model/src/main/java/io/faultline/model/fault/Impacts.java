package io.faultline.model.fault;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Declares the effects of a fault type, such as message loss or delay, for code that analyses
/// traces. See [ImpactCategory].
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Impacts {

    /// The impacts; empty if the nodes' own observations show the effect, as they do for a pause.
    ImpactCategory[] value();
}
