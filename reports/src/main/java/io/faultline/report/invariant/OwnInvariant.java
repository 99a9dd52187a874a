package io.faultline.report.invariant;

import io.faultline.kernel.Trace;
import io.faultline.model.Door;
import io.faultline.report.course.Course;
import io.faultline.report.text.Kinds;

import java.util.List;

/// An invariant of your own: the door for kinds that are not part of this program.
///
/// A kind is a record. Expectations name it by its class, with its components in parentheses if it
/// has any, under `always`, `breaks` or `tolerates`; it is checked if one of them does.
@Door
public non-sealed interface OwnInvariant extends Invariant {

    /// Its full name, by which expectations call it.
    default String name() {
        return Kinds.ownName(this);
    }

    @Override
    default String key() {
        return name();
    }

    @Override
    default boolean isImplied() {
        return false;
    }

    @Override
    String description();

    @Override
    List<Violation> check(Trace trace, Rules rules);

    @Override
    default void watch(Course course, Rules rules, Breaches breaches) {
        breaches.checkAtEnd(() -> check(course.trace(), rules));
    }
}
