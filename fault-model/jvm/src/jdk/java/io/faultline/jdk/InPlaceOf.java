package io.faultline.jdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Has a static method called wherever the JDK or a program calls one of the JDK's; or an object
/// made wherever one of the JDK is made or extended.
///
/// It takes the same parameters; that of an object takes the object before them. In the place of a
/// static field that is read, it takes none. Since the JDK calls it in all programs, it does what
/// the JDK does where the caller is none that runs in virtual time.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.METHOD, ElementType.TYPE})
@Repeatable(InPlaceOf.All.class)
public @interface InPlaceOf {

    /// For calls in programs alone.
    String PROGRAMS = "programs";

    /// The class whose method or field it is.
    Class<?> value() default void.class;

    /// Its full name, if it is private or in another module: what the method names `Object` may
    /// then be any class there.
    String type() default "";

    /// What that is called, if not as the method that has this annotation.
    String member() default "";

    /// Where calls are replaced: the class, or all whose full names begin so. Everywhere, if it is
    /// not said.
    String in() default "";

    /// Whether it is called by threads of programs alone, and need not do what the JDK does for
    /// others.
    boolean forPrograms() default false;

    /// Where it is not replaced all the same: classes, or beginnings of their full names.
    String[] except() default {};

    @Documented
    @Retention(RetentionPolicy.CLASS)
    @Target({ElementType.METHOD, ElementType.TYPE})
    @interface All {
        InPlaceOf[] value();
    }
}
