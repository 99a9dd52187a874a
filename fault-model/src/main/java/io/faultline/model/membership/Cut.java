package io.faultline.model.membership;

import io.faultline.model.Setting;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// When the accusations against members are enough to have them leave together.
///
/// As long as a member has been accused by some of those that watch it, but not by enough, members
/// wait: more failures are about to be found, and all are to leave in one step.
///
/// Source: Suresh, Malkhi, Gopalan, Porto Carreiro & Lokhandwala, _Stable and consistent membership
/// at scale with Rapid_, [arXiv 1803.03620](https://arxiv.org/abs/1803.03620), 2018.
public record Cut(
        @Setting("the number of rings on which a member must be accused to be removed") int high,
        @Setting(
                        "the number of accusations at which a member defers the view change until"
                                + " it reaches `high`")
                int low) {

    public Cut {
        if (low < 1 || low > high) {
            throw new IllegalArgumentException(
                    "low must be at least 1 and at most high, " + high + "; got " + low);
        }
    }

    /// Who is to leave now.
    ///
    /// @param accusations on how many rings each member is accused
    public List<Integer> leaving(SortedMap<Integer, Integer> accusations) {
        boolean isUnstable =
                accusations.values().stream().anyMatch(count -> count >= low && count < high);
        return isUnstable
                ? List.of()
                : accusations.entrySet().stream()
                        .filter(entry -> entry.getValue() >= high)
                        .map(Map.Entry::getKey)
                        .toList();
    }
}
