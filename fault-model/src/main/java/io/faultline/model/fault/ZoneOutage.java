package io.faultline.model.fault;

import io.faultline.model.Definition;
import io.faultline.model.Setting;
import io.faultline.model.cluster.Domain;

import java.util.List;

/// A power failure of whole zones: their nodes stop at once, and restart when the fault ends.
@Definition(
        "power failure in whole zones: all their nodes, including the coordinator's, stop"
                + " immediately and restart when the fault ends")
@Impacts({})
public record ZoneOutage(@Setting("the zones that lose power") List<String> zones)
        implements Fault, DomainOutage {

    public ZoneOutage {
        zones = DomainOutage.requireDomainNames("zone-outage", zones);
    }

    @Override
    public Domain domain() {
        return Domain.ZONE;
    }

    @Override
    public List<String> places() {
        return zones;
    }
}
