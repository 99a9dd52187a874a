package io.faultline.scenario;

import java.util.Set;

/// Tells mutated code which mutations are in effect. Each [MutatedModel] loads its own copy of this
/// class.
public final class MutationSwitches {

    private static volatile Set<Integer> activeMutations = Set.of();

    private MutationSwitches() {}

    /// Puts the mutations with these numbers into effect, and no others.
    public static void activate(Set<Integer> numbers) {
        activeMutations = numbers;
    }

    /// Called by mutated code.
    public static boolean isActive(int number) {
        return activeMutations.contains(number);
    }
}
