package io.faultline.model.detector;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.membership.MembershipView;
import io.faultline.model.recovery.Coordinator;

/// Reports to a controller what the [Views] member on its node knows: the shards of accused nodes
/// are suspected, and the shards of nodes removed from the view are declared failed.
@Entity
final class ViewWitness extends GroupWitness implements ViewMember.Hearer {

    ViewWitness(Coordinator controller) {
        super(controller);
    }

    @Override
    public void start() {
        var member = ViewMember.on(host());
        member.tell(this);
        for (var partition : partitions()) {
            int there = partition.host().index();
            if (!member.isThere(there) && !member.isReturning(there)) {
                reportFinding(
                        partition.id(),
                        member.view().contains(there) ? Finding.SUSPECT : Finding.CONFIRM);
            }
        }
    }

    @Override
    public void installed(MembershipView before, MembershipView view, boolean isMember) {
        before.membersNotIn(view).forEach(member -> reportFinding(member, Finding.CONFIRM));
        view.membersNotIn(before).forEach(member -> reportFinding(member, Finding.ALIVE));
    }

    @Override
    public void accused(int member, boolean isAccused) {
        reportFinding(member, isAccused ? Finding.SUSPECT : Finding.ALIVE);
    }

    private void reportFinding(int member, Finding finding) {
        for (var partition : partitions()) {
            if (partition.host().index() == member) {
                reportFinding(partition.id(), finding);
            }
        }
    }

    @Override
    boolean isAlive(PartitionId partition) {
        return ViewMember.on(host()).isThere(partitions().get(partition.rank()).host().index());
    }
}
