// Prints the addresses of each name from c-ares, and the peer of a connection to localhost:5432.
const dns = require('dns/promises');
const net = require('net');

(async () => {
  for (const name of process.argv.slice(2)) {
    for (const address of await dns.resolve4(name)) console.log(name, address);
  }
  const socket = net.connect(5432, 'localhost', () => {
    console.log('peer', socket.remoteAddress);
    socket.destroy();
  });
})();
