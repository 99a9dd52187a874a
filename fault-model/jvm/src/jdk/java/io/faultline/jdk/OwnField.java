package io.faultline.jdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Gives each simulated program a private copy of a static JDK field, which all programs in the JVM
/// would otherwise share.
///
/// The annotated method creates the initial value on first access. Its argument is the JVM's value.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Repeatable(OwnField.All.class)
public @interface OwnField {

    /// The full name of the field, such as `java.lang.System.props`.
    String value();

    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface All {
        OwnField[] value();
    }
}
