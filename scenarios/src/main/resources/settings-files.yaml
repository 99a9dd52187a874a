# Where each preset's parameters are in its system's configuration files. The record FileLayout documents the keys.
cassandra:
  format: yaml
  typical: [cluster_name, num_tokens, seed_provider, partitioner, endpoint_snitch, listen_address, commitlog_, cassandra, jvm_, max_heap_size, xms, xmx, xss]
  variables: [CASSANDRA_, CASSANDRA_CFG_YAML_]
ceph:
  format: ini
  typical: [global., osd, mon, mds, mgr, client]
  keys:
    osd_heartbeat_grace: ["*.osd.osd_heartbeat_grace", "*.global.osd_heartbeat_grace", "*.mon.osd_heartbeat_grace", osd_heartbeat_grace]
    osd_heartbeat_interval: ["*.osd.osd_heartbeat_interval", "*.global.osd_heartbeat_interval", osd_heartbeat_interval]
    osd_mon_report_interval: ["*.osd.osd_mon_report_interval", "*.global.osd_mon_report_interval", osd_mon_report_interval]
    mon_osd_min_down_reporters: ["*.mon.mon_osd_min_down_reporters", "*.global.mon_osd_min_down_reporters", mon_osd_min_down_reporters]
    mon_osd_down_out_interval: ["*.mon.mon_osd_down_out_interval", "*.global.mon_osd_down_out_interval", mon_osd_down_out_interval]
consul:
  format: hcl
  typical: [datacenter, data_dir, bootstrap_expect, retry_join, bind_addr, client_addr, node_name, ui_config, gossip_, performance., acl., encrypt, consul_]
elasticsearch:
  format: yaml
  typical: [cluster., node., path., network., discovery., xpack., http., transport., persistent., transient., es_]
  variables: [ES_SETTING_]
etcd:
  format: yaml
  typical: [etcd_, data-dir, listen-, initial-, advertise-client-urls, snapshot-count]
  variables: [ETCD_]
hazelcast:
  format: properties
  typical: [hazelcast, hz_]
hdfs:
  format: properties
  typical: [dfs., fs., hadoop., hdfs]
  variables: [HDFS-SITE.XML_, HDFS_CONF_]
kafka-brokers:
  format: properties
  typical: [broker., node.id, process.roles, controller., listeners, advertised.listeners, log.dir, num.partitions, zookeeper.connect, kafka_, spec.kafka.]
  variables: [KAFKA_, KAFKA_CFG_]
kubernetes:
  format: yaml
  typical: [clusterDNS, clusterDomain, cgroupDriver, staticPodPath, controllerManager., kubernetesVersion, spec.containers., spec.template., kubeconfig, kube_, kubelet_]
  keys:
    tolerationSeconds: ["*.kubernetes.io/unreachable.tolerationSeconds", "*.tolerations.tolerationSeconds", "*.default-unreachable-toleration-seconds", tolerationSeconds]
mongodb:
  format: hcl
  typical: [members., settings., protocolVersion, rs., replication., storage., systemLog.]
orleans:
  format: hcl
  typical: [orleans, clusterMembership]
  variables: [Orleans__ClusterMembership__]
  keys:
    ProbeTimeout: ["*.ClusterMembership.ProbeTimeout", "*.ClusterMembershipOptions.ProbeTimeout", "*.Orleans.ProbeTimeout", "*.Membership.ProbeTimeout", "*.Clustering.ProbeTimeout", "*.Silo.ProbeTimeout", options.ProbeTimeout, ProbeTimeout]
    MinProbeTimeout: ["*.ClusterMembership.MinProbeTimeout", "*.ClusterMembershipOptions.MinProbeTimeout", "*.Orleans.MinProbeTimeout", "*.Membership.MinProbeTimeout", "*.Clustering.MinProbeTimeout", "*.Silo.MinProbeTimeout", options.MinProbeTimeout, MinProbeTimeout]
    MaxProbeTimeout: ["*.ClusterMembership.MaxProbeTimeout", "*.ClusterMembershipOptions.MaxProbeTimeout", "*.Orleans.MaxProbeTimeout", "*.Membership.MaxProbeTimeout", "*.Clustering.MaxProbeTimeout", "*.Silo.MaxProbeTimeout", options.MaxProbeTimeout, MaxProbeTimeout]
patroni:
  format: yaml
  typical: [scope, bootstrap., postgresql., restapi., etcd., etcd3., maximum_lag_on_failover, synchronous_mode, patroni, spec.patroni.]
  keys:
    ttl: ["*.dcs.ttl", ttl, "*.patroni.ttl", "*.dynamicConfiguration.ttl"]
    loop_wait: ["*.dcs.loop_wait", loop_wait, "*.patroni.loop_wait", "*.dynamicConfiguration.loop_wait"]
    retry_timeout: ["*.dcs.retry_timeout", retry_timeout, "*.patroni.retry_timeout", "*.dynamicConfiguration.retry_timeout"]
pekko:
  format: hocon
  typical: [pekko., akka.]
  keys:
    heartbeat-interval: [pekko.cluster.failure-detector.heartbeat-interval, akka.cluster.failure-detector.heartbeat-interval]
    threshold: [pekko.cluster.failure-detector.threshold, akka.cluster.failure-detector.threshold]
    min-std-deviation: [pekko.cluster.failure-detector.min-std-deviation, akka.cluster.failure-detector.min-std-deviation]
    acceptable-heartbeat-pause: [pekko.cluster.failure-detector.acceptable-heartbeat-pause, akka.cluster.failure-detector.acceptable-heartbeat-pause]
    stable-after: [pekko.cluster.split-brain-resolver.stable-after, akka.cluster.split-brain-resolver.stable-after]
rabbitmq:
  format: cuttlefish
  typical: [rabbit, kernel., listeners., loopback_users, default_, cluster_, vm_memory_, disk_free_limit, management., log., heartbeat, nodename]
  keys:
    net_ticktime: ["*.kernel.net_ticktime", net_ticktime, "*.rabbitmq.net_ticktime", "*.additionalConfig.net_ticktime", "*.extraConfiguration.net_ticktime"]
    net_tickintensity: ["*.kernel.net_tickintensity", net_tickintensity]
redis-cluster:
  format: redis
  typical: [cluster-, port, bind, appendonly, dbfilename, daemonize, protected-mode, maxmemory, redis_]
  variables: [REDIS_]
redis-sentinel:
  format: redis
  typical: [sentinel.]
  variables: [REDIS_SENTINEL_, SENTINEL_]
  keys:
    quorum: [sentinel.monitor, "*.sentinel.quorum"]
zookeeper-sessions:
  format: properties
  typical: [dataDir, clientPort, initLimit, syncLimit, server.1, zoo_, zookeeper]
  variables: [ZOO_, ZOOKEEPER_]
  keys:
    sessionTimeout: [sessionTimeout, "*.zookeeper.sessionTimeout", "*.zk.sessionTimeout", "*.curator.sessionTimeout", client.sessionTimeout, "*.zookeeper.session.timeout.ms"]
