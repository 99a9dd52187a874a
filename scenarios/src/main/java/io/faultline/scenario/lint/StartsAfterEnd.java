package io.faultline.scenario.lint;

import io.faultline.model.Definition;
import io.faultline.scenario.Written;
import io.faultline.scenario.lint.Contradiction.Setting;

import java.util.stream.Stream;

/// A program that is due after the end of the run never runs, and so checks nothing.
@Definition("every program starts before the run ends")
public record StartsAfterEnd() implements Rule {

    @Override
    public Stream<Contradiction> check(Written written) {
        return written.scenario().programs().stream()
                .flatMap(programs -> programs.programs().keySet().stream())
                .flatMap(name -> check(written, name));
    }

    private Stream<Contradiction> check(Written written, String name) {
        var scenario = written.scenario();
        return scenario.programs().orElseThrow().lateStart(name, scenario.phases()).stream()
                .flatMap(reason ->
                        broken(
                                name + " never starts",
                                reason,
                                "start it earlier, or make the phases longer",
                                Setting.of(written, "programs." + name + ".starts")));
    }
}
