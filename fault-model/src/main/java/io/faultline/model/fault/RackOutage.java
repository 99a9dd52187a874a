package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Domain;

import java.util.List;

/// A power failure of whole racks: their nodes stop at once, and restart when the fault ends.
@Definition(
        "power failure in whole racks: all their nodes, including the coordinator's, stop"
                + " immediately and restart when the fault ends")
@Impacts({})
public record RackOutage(@Setting("the racks that lose power") List<String> racks)
        implements Fault, DomainOutage {

    public RackOutage {
        racks = DomainOutage.requireDomainNames("rack-outage", racks);
    }

    @Override
    public Domain domain() {
        return Domain.RACK;
    }

    @Override
    public List<String> places() {
        return racks;
    }
}
