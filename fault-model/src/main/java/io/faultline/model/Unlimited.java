package io.faultline.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks an `int` component that a scenario file may set to `unlimited`, which is read as
/// [Integer#MAX_VALUE].
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.METHOD})
public @interface Unlimited {

    /// The word in scenario files.
    String KEYWORD = "unlimited";
}
