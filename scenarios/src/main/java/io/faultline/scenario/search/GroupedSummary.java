package io.faultline.scenario.search;

import io.faultline.model.RecordCopier;
import io.faultline.scenario.campaign.Seeds;
import io.faultline.scenario.search.SearchReport.Cause;

import java.util.SortedMap;
import java.util.TreeMap;

/// A search's [SearchSummary] with its failures regrouped by likely cause: each signature that
/// [FailureGroups] has split is replaced by its groups. A group is named by its signature, plus a
/// number if the signature has several groups.
///
/// @param seedsByGroup the failing seeds, by group name
/// @param causesByGroup the likely causes, by group name
record GroupedSummary(
        SearchSummary summary,
        SortedMap<String, Seeds> seedsByGroup,
        SortedMap<String, Cause> causesByGroup) {

    static GroupedSummary of(Search search) {
        var summary = search.summary();
        var groups = new TreeMap<>(summary.groups());
        var seeds = new TreeMap<>(search.seedsBySignature());
        var causes = new TreeMap<String, Cause>();
        search.failureGroups()
                .forEach((signature, parts) -> {
                    groups.remove(signature);
                    seeds.remove(signature);
                    for (int i = 0; i < parts.size(); i++) {
                        var name =
                                parts.size() == 1
                                        ? signature
                                        : "%s, group %s of %s"
                                                .formatted(signature, i + 1, parts.size());
                        groups.put(name, parts.get(i).first());
                        seeds.put(name, Seeds.of(parts.get(i).seeds()));
                        causes.put(name, new Cause(signature, parts.get(i).commonLine()));
                    }
                });
        return new GroupedSummary(RecordCopier.in(summary, "groups", groups), seeds, causes);
    }
}
