package io.faultline.model.detector;

import io.faultline.kernel.entity.Entity;
import io.faultline.model.cluster.PartitionId;
import io.faultline.model.detector.swim.SwimStatus;
import io.faultline.model.recovery.Coordinator;

/// Reports to a controller whether the [Swim] member on its node considers each shard alive,
/// suspected or dead.
@Entity
final class SwimWitness extends GroupWitness implements SwimMember.Hearer {

    SwimWitness(Coordinator controller) {
        super(controller);
    }

    @Override
    public void start() {
        SwimMember.memberOn(host()).tell(this);
    }

    @Override
    public void told(PartitionId partition, SwimStatus standing) {
        reportFinding(
                partition,
                switch (standing) {
                    case ALIVE -> Finding.ALIVE;
                    case SUSPECTED -> Finding.SUSPECT;
                    case DEAD -> Finding.CONFIRM;
                });
    }

    @Override
    boolean isAlive(PartitionId partition) {
        return SwimMember.memberOn(host()).standing(partition) == SwimStatus.ALIVE;
    }
}
