package io.faultline.linux.abi;

import io.faultline.linux.Invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the features of one kind by their numbers.
public final class FeatureTable<F extends Feature.Numbered> {
    private final String kindName;
    private final List<F> features;
    private final Support unlisted;
    private final Map<Integer, F> byNumber = new HashMap<>(); // never iterated

    /// @param kindName begins the name of an unlisted feature, as in `ioctl:0x8946`
    /// @param unlisted the support of any other number
    public FeatureTable(String kindName, List<F> features, Support unlisted) {
        this.kindName = kindName;
        this.features = features;
        this.unlisted = unlisted;
        features.forEach(it ->
                Invariants.check(
                        byNumber.put(it.number(), it) == null, "each feature has its own number"));
    }

    public Optional<F> find(int number) {
        return Optional.ofNullable(byNumber.get(number));
    }

    /// Stands for a number that the table does not list.
    public Feature unlisted(int number) {
        return Feature.of(kindName + ":0x" + Integer.toHexString(number), unlisted);
    }

    /// All features, and a last one that stands for the unlisted numbers.
    public List<Feature> featuresAndUnlistedEntry() {
        var rows = new ArrayList<Feature>(features);
        rows.add(Feature.of(kindName + ":NUMBER", unlisted.withReason("any other")));
        return rows;
    }
}
