package io.faultline.model.fault;

import io.faultline.model.Kind;
import io.faultline.model.observation.Observed.FaultInjected;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The categories of effect that a fault can have on nodes, links and clocks. Each built-in fault
/// type declares its categories with [Impacts], so that code that analyses a trace need not know
/// fault types by name.
public enum ImpactCategory {
    /// Nodes stop at once, and stay down until the fault ends or a recovery restarts them. This is
    /// the default for a fault type without the annotation.
    CRASH,
    /// Nodes stop gracefully, after finishing their pending work.
    STOP,
    /// Work on nodes takes longer.
    SLOWNESS,
    /// Clocks jump.
    CLOCK_STEP,
    /// Clocks run too fast or too slowly.
    CLOCK_RATE,
    /// Messages between nodes do not arrive.
    LOSS,
    /// Messages between nodes arrive late.
    DELAY,
    /// Attempts to recover shards fail.
    FAILED_RECOVERY;

    private static final Map<String, Set<ImpactCategory>> IMPACTS_BY_FAULT_KIND =
            Arrays.stream(Fault.class.getPermittedSubclasses())
                    .filter(Class::isRecord)
                    .collect(Collectors.toUnmodifiableMap(Kind::name, ImpactCategory::of));

    private static Set<ImpactCategory> of(Class<?> kind) {
        var does = kind.getAnnotation(Impacts.class);
        var impacts = EnumSet.noneOf(ImpactCategory.class);
        impacts.addAll(does == null ? Set.of(CRASH) : Set.of(does.value()));
        return Collections.unmodifiableSet(impacts);
    }

    /// Returns the impacts of a fault; empty for a custom fault, whose impacts are not declared.
    public static Optional<Set<ImpactCategory>> of(FaultInjected fault) {
        return Optional.ofNullable(IMPACTS_BY_FAULT_KIND.get(fault.kind()));
    }

    /// Whether the fault is known to have this impact.
    public boolean isCausedBy(FaultInjected fault) {
        return of(fault).filter(impacts -> impacts.contains(this)).isPresent();
    }
}
