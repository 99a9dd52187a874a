<configuration>
  <property><name>fs.defaultFS</name><value>hdfs://namenode:8020</value></property>
  <property><name>hadoop.tmp.dir</name><value>/var/hadoop</value></property>
  <property><name>dfs.replication</name><value>1</value></property>
</configuration>
