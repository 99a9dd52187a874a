apiVersion: faultline/v2
name: codecs
params: { workers: 0 }
programs:
  libraries:
    - com.github.luben:zstd-jni:1.5.7-17
    - org.xerial.snappy:snappy-java:1.1.10.13
    - at.yawk.lz4:lz4-java:1.14.1
  packer: { main: Packer.java, arguments: [$workers], replicas: 2 }
phases: { warmup: 0s, chaos: 6s, quiet: 1s }
faults: [{ at: 2s, for: 1s, kill: { nodes: [packer1] } }]
expect:
  observed:
    - { by: packer1, printed: { line: "/^restored by zstd, snappy and LZ4Factory:JNI/" }, count: 2 }
    - { by: packer2, printed: { line: "/^restored by zstd, snappy and LZ4Factory:JNI/" }, count: 1 }
