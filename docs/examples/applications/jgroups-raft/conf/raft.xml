<!-- Short timeouts, so that the members detect failures and merge within seconds. -->
<config xmlns="urn:org:jgroups">
    <UDP diag.enabled="false"/>
    <PING/>
    <MERGE3 min_interval="1000" max_interval="3000"/>
    <FD_ALL3 interval="500" timeout="2000"/>
    <VERIFY_SUSPECT2 timeout="500"/>
    <pbcast.NAKACK2 xmit_interval="500"/>
    <UNICAST3 xmit_interval="500"/>
    <pbcast.STABLE/>
    <raft.NO_DUPES/>
    <pbcast.GMS join_timeout="1000" merge_timeout="2000" print_local_addr="false"/>
    <FRAG4/>
    <raft.ELECTION/>
    <raft.RAFT members="raft1,raft2,raft3" resend_interval="200"
               log_class="org.jgroups.protocols.raft.FileBasedLog" log_dir="/data" log_use_fsync="true"/>
    <raft.REDIRECT/>
</config>
