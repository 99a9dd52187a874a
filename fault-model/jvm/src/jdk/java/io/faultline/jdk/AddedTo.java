package io.faultline.jdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a static method that the JDK patcher adds to a JDK class as an instance method, replacing
/// one that the class inherits or declares. The first parameter is the receiver.
@Documented
@Retention(RetentionPolicy.CLASS)
@Target(ElementType.METHOD)
public @interface AddedTo {
    Class<?> value();
}
