package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Domain;

import java.util.List;

/// A power failure of whole regions: their nodes stop at once, and restart when the fault ends.
@Definition(
        "power failure in whole regions: all their nodes, including the coordinator's, stop"
                + " immediately and restart when the fault ends")
@Impacts({})
public record RegionOutage(@Setting("the regions that lose power") List<String> regions)
        implements Fault, DomainOutage {

    public RegionOutage {
        regions = DomainOutage.requireDomainNames("region-outage", regions);
    }

    @Override
    public Domain domain() {
        return Domain.REGION;
    }

    @Override
    public List<String> places() {
        return regions;
    }
}
