apiVersion: faultline/v2
name: unsupported-call
programs:
  server: { command: [python3, -c, "import socket; socket.socket(socket.AF_PACKET, socket.SOCK_RAW); print('capturing')"] }
phases: { chaos: 2s }
expect: { observed: [{ printed: { line: capturing } }] }
