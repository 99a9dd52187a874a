apiVersion: faultline/v2
name: listed
programs:
  libraries: ["com.aayushatharva.brotli4j:brotli4j:1.24.0"]
  packer: { main: Brotli.java, nativeLibraries: [brotli] }
phases: { warmup: 0s, chaos: 1s }
expect:
  observed: [{ printed: { line: restored 5000 bytes } }]
