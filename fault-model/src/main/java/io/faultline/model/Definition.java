package io.faultline.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Documents a name that appears in scenario or result files, such as a fault kind, an observation
/// or an enum value.
///
/// `faultline help` prints the text, and the pages in `docs/reference` are generated from it. For
/// the components of a record, see [Setting].
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.FIELD})
public @interface Definition {

    /// The definition, without a final full stop. Names used in files go between backticks.
    String value();
}
