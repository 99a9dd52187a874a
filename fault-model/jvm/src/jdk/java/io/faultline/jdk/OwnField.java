package io.faultline.jdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Gives every program a static field of the JDK of its own, which it would share with all others.
///
/// The method makes what is in it when the program first asks. It is given what the JVM has there.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Repeatable(OwnField.All.class)
public @interface OwnField {

    /// The full name of the class, a dot, the name of the field.
    String value();

    @Documented
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.METHOD)
    @interface All {
        OwnField[] value();
    }
}
