package io.faultline.model.membership;

import io.faultline.model.Setting;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/// Settings for Rapid's multi-process cut detection, which removes several failed members in one
/// view change.
///
/// The view change is deferred while any member's number of accusations is between the low and the
/// high watermark, because more failures are probably about to be detected.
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

    /// Returns the members to remove now.
    ///
    /// @param accusations the number of rings on which each member is accused
    public List<Integer> membersToRemove(SortedMap<Integer, Integer> accusations) {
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
