package io.faultline.jdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a replacement for a JDK method or class. The patcher redirects calls in the JDK and in
/// simulated programs to the annotated static method; an annotated class is instantiated or
/// extended instead of the JDK's.
///
/// A replacement takes the original's parameters, preceded by the receiver for an instance method.
/// A replacement for reading a static field takes none. The patch applies to the whole JVM, so a
/// replacement must behave like the original when the caller is not a simulated program.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.TYPE})
@Repeatable(InPlaceOf.All.class)
public @interface InPlaceOf {

    /// The value of [#in] that limits the replacement to calls in application code.
    String PROGRAMS_ONLY = "programs";

    /// The class that declares the replaced method or field.
    Class<?> value() default void.class;

    /// The full name of that class, if it is private or in another module. `Object` in the
    /// replacement's signature then matches any class.
    String type() default "";

    /// The name of the replaced member; default: the name of the annotated method.
    String member() default "";

    /// The class, or prefix of full class names, in which calls are replaced; default: everywhere.
    String in() default "";

    /// Whether only threads of simulated programs are redirected, so that the replacement needs no
    /// fallback for other callers.
    boolean forPrograms() default false;

    /// The classes, or prefixes of full class names, in which calls are not replaced.
    String[] except() default {};

    @Documented
    @Retention(RetentionPolicy.CLASS)
    @Target({ElementType.METHOD, ElementType.TYPE})
    @interface All {
        InPlaceOf[] value();
    }
}
