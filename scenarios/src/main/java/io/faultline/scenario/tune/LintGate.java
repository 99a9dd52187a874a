package io.faultline.scenario.tune;

import io.faultline.scenario.lint.Contradiction;
import io.faultline.scenario.sweep.ParameterSweep.Cell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Keeps `tune` from recommending settings that `linter` rejects.
///
/// A contradiction that already exists in the current settings, and that a candidate cell leaves
/// unchanged, does not count against that cell. Cells are linted on demand, since a rule may take
/// longer than a run.
final class LintGate {

    private final Cell currentCell;
    private final Function<Cell, List<Contradiction>> linter;
    private final Map<Integer, List<Contradiction>> contradictionsByCell = new TreeMap<>();

    LintGate(Cell currentCell, Function<Cell, List<Contradiction>> linter) {
        this.currentCell = currentCell;
        this.linter = linter;
    }

    List<Contradiction> contradictions(Cell cell) {
        return contradictionsByCell.computeIfAbsent(cell.number(), _ -> linter.apply(cell));
    }

    /// The first contradiction that a cell's values cause or take part in.
    Optional<Contradiction> firstObjection(Cell cell) {
        var existing = contradictions(currentCell);
        return contradictions(cell).stream()
                .filter(it -> existing.stream().noneMatch(other -> isSame(it, other)))
                .findFirst();
    }

    /// The objection to a cell, if it has been linted already.
    Optional<Contradiction> cachedObjection(Cell cell) {
        return contradictionsByCell.containsKey(cell.number())
                ? firstObjection(cell)
                : Optional.empty();
    }

    private static boolean isSame(Contradiction one, Contradiction other) {
        return one.ruleName().equals(other.ruleName())
                && one.offendingRelation().equals(other.offendingRelation());
    }
}
