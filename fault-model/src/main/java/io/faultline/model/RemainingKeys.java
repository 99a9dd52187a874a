package io.faultline.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Marks a `Map` component of a settings record as the catch-all for the YAML keys that match no
/// other component, like `server` and `client` in `{ classPath: lib/*, server: {…}, client: {…} }`.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface RemainingKeys {}
