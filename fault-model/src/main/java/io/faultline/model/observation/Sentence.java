package io.faultline.model.observation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/// Gives an observation record the sentence template with which HTML reports and summaries describe
/// it. Reports omit observations without this annotation, such as routine messages and operations.
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Sentence {

    /// What the observation is about.
    Topic about();

    /// The template, without a full stop.
    ///
    /// `{partition}` stands for a record component, or for the result of the method of that name;
    /// `{entities entity}` for a number and its noun, as in `2 000 entities`; and `{entities #}`
    /// for a number with a space between its thousands.
    ///
    /// `[missing?without {missing}:in time]` yields its first text if the value is true, non-zero
    /// or a non-empty list or text, and otherwise its second. `[entities=1?is:are]` yields the
    /// first if the value is 1. The second text is optional. An empty result omits the observation.
    String value();

    /// The topic under which reports list an observation.
    enum Topic {
        FAULT,
        TRUTH,
        STATUS,
        QUORUM,
        RECOVERY,
        PAUSE,
        ALERT,
        /// The views, decisions and actions of a coordinator that is not the current leader.
        VIEW,
        SCRIPT,
        /// Anything outside the built-in model.
        OTHER
    }
}
